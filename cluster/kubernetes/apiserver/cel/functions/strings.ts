import { findMatches } from '../../crd/validation/pattern.ts';
import { spend, traversalCost } from '../budget.ts';
import { fail } from '../values.ts';
import { formatString } from './format-string.ts';
import type { Library } from './overload.ts';

/**
 * CEL's string and regex functions, keyed by signature: `name(parameters) result`. A leading dot
 * marks a method, whose receiver is the first parameter. Indexes count code points, a negative
 * `max` means no limit, and `spend` charges the evaluation's cost budget.
 * Upstream: cel-go ext/strings.go (version 2) and apiserver pkg/cel/library/regex.go.
 */
export const stringFunctions: Library = {
  '.contains(string, string) bool': (text: string, search: string) => text.includes(search),
  '.startsWith(string, string) bool': (text: string, search: string) => text.startsWith(search),
  '.endsWith(string, string) bool': (text: string, search: string) => text.endsWith(search),
  'matches(string, string) bool': matches,
  '.matches(string, string) bool': matches,
  '.find(string, string) string': (text: string, pattern: string) =>
    findAll(text, pattern, 1n)[0] ?? '',
  '.findAll(string, string) list<string>': findAll,
  '.findAll(string, string, int) list<string>': findAll,
  '.charAt(string, int) string': (text: string, index: bigint) =>
    [...text][checkIndex(text, index)] ?? '',
  '.indexOf(string, string) int': indexOf,
  '.indexOf(string, string, int) int': indexOf,
  '.lastIndexOf(string, string) int': lastIndexOf,
  '.lastIndexOf(string, string, int) int': lastIndexOf,
  '.lowerAscii(string) string': (text: string) =>
    text.replace(/[A-Z]+/g, (each) => each.toLowerCase()),
  '.upperAscii(string) string': (text: string) =>
    text.replace(/[a-z]+/g, (each) => each.toUpperCase()),
  '.replace(string, string, string) string': replace,
  '.replace(string, string, string, int) string': replace,
  '.split(string, string) list<string>': split,
  '.split(string, string, int) list<string>': split,
  '.substring(string, int) string': substring,
  '.substring(string, int, int) string': substring,
  '.trim(string) string': (text: string) => text.trim(),
  '.join(list<string>) string': join,
  '.join(list<string>, string) string': join,
  '.format(string, list<dyn>) string': formatString,
  'strings.quote(string) string': (text: string) => JSON.stringify(text),
};

function matches(text: string, pattern: string): boolean {
  return findAll(text, pattern, 1n).length > 0;
}

/**
 * Returns the matches of a pattern. The cost assumes that every character is compared with every
 * part of the pattern, and that `{500}` expands to 500 parts.
 */
function findAll(text: string, pattern: string, max = -1n): string[] {
  const repeats = [...pattern.matchAll(/(\d{1,4}),?\}/g)].reduce(
    (sum, [, n]) => sum + Number(n),
    0,
  );
  spend((1 + traversalCost(text)) * (1 + (pattern.length + repeats) / 4));
  return findMatches(text, pattern, max < 0n ? Infinity : Number(max), spend);
}

function checkIndex(text: string, index: bigint): number {
  return index >= 0 && index <= [...text].length
    ? Number(index)
    : fail(`index out of range: ${index}`);
}

function substring(text: string, start: bigint, end?: bigint): string {
  const from = checkIndex(text, start);
  const to = end === undefined ? Infinity : checkIndex(text, end);
  if (from > to) fail(`invalid substring range. start: ${start}, end: ${end}`);
  return [...text].slice(from, to).join('');
}

function indexOf(text: string, search: string, from = 0n): bigint {
  return toCodePointIndex(text, text.indexOf(search, substring(text, 0n, from).length));
}

function lastIndexOf(text: string, search: string, from?: bigint): bigint {
  spend(traversalCost(text) * traversalCost(search));
  return toCodePointIndex(text, text.lastIndexOf(search, substring(text, 0n, from).length));
}

function toCodePointIndex(text: string, offset: number): bigint {
  return BigInt(offset < 0 ? -1 : [...text.slice(0, offset)].length);
}

function split(text: string, separator: string, max = -1n): string[] {
  return limitPieces(separator ? text.split(separator) : [...text], separator, max);
}

/** Returns at most `max` pieces, joining the remainder into the last one. */
function limitPieces(pieces: string[], separator: string, max: bigint): string[] {
  if (max < 0n || max >= pieces.length) return pieces;
  const last = Number(max) - 1;
  return last < 0 ? [] : [...pieces.slice(0, last), pieces.slice(last).join(separator)];
}

function replace(text: string, search: string, replacement: string, max = -1n): string {
  const pieces = search ? text.split(search) : ['', ...text, ''];
  return join(limitPieces(pieces, search, max < 0n ? max : max + 1n), replacement);
}

function join(pieces: readonly string[], separator = ''): string {
  for (const each of pieces) spend(traversalCost(each) + traversalCost(separator));
  return pieces.join(separator);
}
