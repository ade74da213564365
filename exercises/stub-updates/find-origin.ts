import { isSameCode, removeSourceLinks } from '../../text/index.ts';

/** Returns the stub that `text` equals apart from formatting, if any. */
export function findEqualStub(text: string, stubs: readonly string[]): string | undefined {
  const withLf = text.replaceAll('\r\n', '\n');
  return stubs.find((stub) => stub === withLf) ?? stubs.find((stub) => isSameCode(text, stub));
}

/**
 * Returns the version of a stub that `text` was written from. If the text doesn't tell them apart,
 * the first one wins.
 *
 * The evidence for a version is the lines that only it has and that survive in the text. An edit
 * distance would favor the shortest version instead, because learners delete much of a stub.
 */
export function findOrigin(text: string, stubs: readonly string[]): string {
  const code = removeFormatting(text).replaceAll('\n', '');
  const countSurviving = (lines: readonly string[]) =>
    lines.reduce((sum, line) => sum + (code.includes(line) ? line.length : 0), 0);
  const isBetter = (lines: ReadonlySet<string>, best: ReadonlySet<string>) => {
    const [own, others] = [subtract(lines, best), subtract(best, lines)];
    const lead = countSurviving(own) - countSurviving(others);
    if (lead !== 0 || own.length > 0 || others.length === 0) return lead > 0;
    // `best` only adds lines and the text has none of them, which is telling if it has the rest.
    return countSurviving([...lines]) > [...lines].join('').length / 2;
  };
  return (
    findEqualStub(text, stubs) ??
    stubs
      .map((stub) => ({ stub, lines: collectLines(stub) }))
      .reduce((best, next) => (isBetter(next.lines, best.lines) ? next : best)).stub
  );
}

/** Omits lines with just a name, as in an import, which any solution might happen to use. */
function collectLines(stub: string): Set<string> {
  return new Set(removeFormatting(stub.replace(/^[ \t]*(?:type )?\w+,$/gm, '')).split('\n'));
}

function removeFormatting(code: string): string {
  return removeSourceLinks(code).replace(/[ \t\r'"(),;|]+/g, '');
}

function subtract(lines: ReadonlySet<string>, others: ReadonlySet<string>): string[] {
  return [...lines].filter((line) => !others.has(line));
}
