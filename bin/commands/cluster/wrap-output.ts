import { breakOutsideQuotes } from '../../../content/index.ts';
import { line, printLines, widthOf, wrapLine } from '../../../text/index.ts';

/**
 * Breaks each line of a text between its words. A line that begins with blanks is a command, and stays one for a shell.
 * `indent` marks the rows that continue another line.
 */
export function wrapOutput(text: string, columns: number, indent = ''): string {
  const wrap = (whole: string) => {
    if (widthOf(whole) <= columns) return whole;
    if (whole.startsWith(' ')) return `  ${breakOutsideQuotes(whole, columns - 2).join('\n  ')}`;
    // Paths and names stay whole, so that people can copy them.
    const rows = wrapLine(line(whole), columns - indent.length, () => true);
    return printLines(rows, {}).trimEnd().replaceAll('\n', `\n${indent}`);
  };
  return text.split('\n').map(wrap).join('\n');
}
