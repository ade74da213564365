import { breakOutsideQuotes } from '../../../content/typeset/break-command.ts';
import { line } from '../../../text/line.ts';
import { printLines } from '../../../text/print-lines.ts';
import { widthOf } from '../../../text/width.ts';
import { wrapLine } from '../../../text/wrap.ts';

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
