import { scanTokens } from '../../../text/index.ts';

/** A longer call is cut off after this many lines. */
const maxLines = 6;

const closingBrackets = new Map([
  ['(', ')'],
  ['[', ']'],
  ['{', '}'],
]);

const closers = new Set(closingBrackets.values());

/**
 * Returns the source line at a position (1-based), plus any following lines up to the end of the
 * call that starts there. Their common indentation is removed.
 */
export function quoteCall(text: string, line: number, column: number): string {
  const lines = text.split(/\r?\n/).slice(line - 1, line - 1 + maxLines);
  const quoted = lines
    .slice(0, countLines(lines, column - 1))
    .map((each) => each.replaceAll('\t', '  '));
  const margins = quoted.filter((each) => each.trim()).map((each) => each.search(/\S/));
  const margin = Math.min(...margins);
  return quoted.map((each) => each.slice(margin).trimEnd()).join('\n');
}

/**
 * Counts the lines until the brackets opened after `from` are closed. That is one line if the first
 * line leaves none open, and all lines if they're never closed.
 */
function countLines(lines: readonly string[], from: number): number {
  const open: string[] = [];
  for (const [i, line] of lines.entries()) {
    for (const { text } of scanTokens(i === 0 ? line.slice(from) : line)) {
      const closer = closingBrackets.get(text);
      if (closer) open.push(closer);
      else if (text === open.at(-1)) open.pop();
      // The enclosing expression ends here.
      else if (open.length === 0 && closers.has(text)) return i + 1;
    }
    if (open.length === 0) return i + 1;
  }
  return lines.length;
}
