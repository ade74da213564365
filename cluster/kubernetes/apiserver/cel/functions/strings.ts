import { findMatches } from '../../crd/validation/pattern.ts';
import { spend, traversalCost } from '../budget.ts';
import { fail } from '../values.ts';
import { formatText } from './format-text.ts';
import type { Library } from './overload.ts';

/** Positions count characters. Upstream: cel-go ext/strings.go (version 2) and apiserver pkg/cel/library/regex.go. */
export const stringFunctions: Library = {
  '.contains(string, string) bool': (text: string, part: string) => text.includes(part),
  '.startsWith(string, string) bool': (text: string, part: string) => text.startsWith(part),
  '.endsWith(string, string) bool': (text: string, part: string) => text.endsWith(part),
  'matches(string, string) bool': matches,
  '.matches(string, string) bool': matches,
  '.find(string, string) string': (text: string, pattern: string) =>
    find(text, pattern, 1n)[0] ?? '',
  '.findAll(string, string) list<string>': find,
  '.findAll(string, string, int) list<string>': find,
  '.charAt(string, int) string': (text: string, at: bigint) =>
    [...text][checkIndex(text, at)] ?? '',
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
  '.format(string, list<dyn>) string': formatText,
  'strings.quote(string) string': (text: string) => JSON.stringify(text),
};

function matches(text: string, pattern: string): boolean {
  return find(text, pattern, 1n).length > 0;
}

/** Each character can be compared with each part of the pattern, and `{500}` makes many parts. */
function find(text: string, pattern: string, most = -1n): string[] {
  const repeats = [...pattern.matchAll(/(\d{1,4}),?\}/g)].reduce(
    (sum, [, n]) => sum + Number(n),
    0,
  );
  spend((1 + traversalCost(text)) * (1 + (pattern.length + repeats) / 4));
  return findMatches(text, pattern, most < 0n ? Infinity : Number(most), spend);
}

function checkIndex(text: string, at: bigint): number {
  return at >= 0 && at <= [...text].length ? Number(at) : fail(`index out of range: ${at}`);
}

function substring(text: string, start: bigint, end?: bigint): string {
  const [from, to] = [
    checkIndex(text, start),
    end === undefined ? Infinity : checkIndex(text, end),
  ];
  if (from > to) fail(`invalid substring range. start: ${start}, end: ${end}`);
  return [...text].slice(from, to).join('');
}

function indexOf(text: string, part: string, from = 0n): bigint {
  return countBefore(text, text.indexOf(part, substring(text, 0n, from).length));
}

function lastIndexOf(text: string, part: string, from?: bigint): bigint {
  spend(traversalCost(text) * traversalCost(part));
  return countBefore(text, text.lastIndexOf(part, substring(text, 0n, from).length));
}

function countBefore(text: string, offset: number): bigint {
  return BigInt(offset < 0 ? -1 : [...text.slice(0, offset)].length);
}

function split(text: string, separator: string, most = -1n): string[] {
  return limit(separator ? text.split(separator) : [...text], separator, most);
}

/** No more than `most` pieces: the last one has the rest. */
function limit(pieces: string[], separator: string, most: bigint): string[] {
  if (most < 0n || most >= pieces.length) return pieces;
  const last = Number(most) - 1;
  return last < 0 ? [] : [...pieces.slice(0, last), pieces.slice(last).join(separator)];
}

function replace(text: string, old: string, next: string, most = -1n): string {
  const pieces = old ? text.split(old) : ['', ...text, ''];
  return join(limit(pieces, old, most < 0n ? most : most + 1n), next);
}

function join(pieces: readonly string[], separator = ''): string {
  for (const each of pieces) spend(traversalCost(each) + traversalCost(separator));
  return pieces.join(separator);
}
