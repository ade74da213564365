import { listCodeTokens, removeSourceLinks } from '../../text/index.ts';
import { isSameStub } from './is-same-stub.ts';

/** Returns the stub that `text` equals apart from formatting, if any. */
export function findEqualStub(text: string, stubs: readonly string[]): string | undefined {
  const withLf = text.replaceAll('\r\n', '\n');
  return stubs.find((stub) => stub === withLf) ?? stubs.find((stub) => isSameStub(text, stub));
}

/**
 * Returns the version of a stub that `text` was written from. If the text doesn't tell them apart,
 * the first one wins.
 *
 * The evidence for a version is the lines that only it has and that survive in the text. An edit
 * distance would favor the shortest version instead, because learners delete much of a stub.
 */
export function findOrigin(text: string, stubs: readonly string[]): string {
  const equal = findEqualStub(text, stubs);
  if (equal !== undefined) return equal;
  const origin = pickOrigin(text, stubs, removeFormatting);
  // That was quick, but can't tell apart versions that only differ in parentheses or in a literal.
  const outline = removeFormatting(origin);
  const twins = stubs.filter((stub) => removeFormatting(stub) === outline);
  return twins.length > 1 ? pickOrigin(text, twins, joinTokens) : origin;
}

type Normalize = (code: string) => string;

function pickOrigin(text: string, stubs: readonly string[], normalize: Normalize): string {
  const code = normalize(text).replaceAll('\n', '');
  const countSurviving = (lines: readonly string[]) =>
    lines.reduce((sum, line) => sum + (code.includes(line) ? line.length : 0), 0);
  const isBetter = (lines: ReadonlySet<string>, best: ReadonlySet<string>) => {
    const own = subtract(lines, best);
    const others = subtract(best, lines);
    const lead = countSurviving(own) - countSurviving(others);
    if (lead !== 0 || own.length > 0 || others.length === 0) return lead > 0;
    // `best` only adds lines and the text has none of them, which is telling if it has the rest.
    return countSurviving([...lines]) > [...lines].join('').length / 2;
  };
  return stubs
    .map((stub) => ({ stub, lines: collectLines(stub, normalize) }))
    .reduce((best, next) => (isBetter(next.lines, best.lines) ? next : best)).stub;
}

/** Omits lines with just a name, as in an import, which any solution might happen to use. */
function collectLines(stub: string, normalize: Normalize): Set<string> {
  return new Set(normalize(stub.replace(/^[ \t]*(?:type )?\w+,$/gm, '')).split('\n'));
}

function removeFormatting(code: string): string {
  return removeSourceLinks(code).replace(/[ \t\r'"(),;|]+/g, '');
}

/** Keeps the line breaks, and marks both ends of each token so that a part of one can't match. */
function joinTokens(code: string): string {
  const lines: string[] = [];
  for (const { text, line, isFormatting } of listCodeTokens(code)) {
    if (!isFormatting) lines[line] = `${lines[line] ?? ''}\0${text}\0`;
  }
  return lines.join('\n');
}

function subtract(lines: ReadonlySet<string>, others: ReadonlySet<string>): string[] {
  return [...lines].filter((line) => !others.has(line));
}
