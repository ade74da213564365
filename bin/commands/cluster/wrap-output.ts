import { breakOutsideQuotes } from '../../../content/index.ts';
import { line, renderLines, widthOf, wrapLine } from '../../../text/index.ts';

/**
 * Wraps each line at word boundaries. A line that starts with a space is a command, and is wrapped
 * so that it's still valid in a shell. `indent` prefixes continuation lines.
 */
export function wrapOutput(text: string, columns: number, indent = ''): string {
  const wrap = (textLine: string) => {
    if (widthOf(textLine) <= columns) return textLine;
    if (textLine.startsWith(' '))
      return `  ${breakOutsideQuotes(textLine, columns - 2).join('\n  ')}`;
    // Never break paths or names, so that they can be copied.
    const rows = wrapLine(line(textLine), columns - indent.length, () => true);
    return renderLines(rows, {}).trimEnd().replaceAll('\n', `\n${indent}`);
  };
  return text.split('\n').map(wrap).join('\n');
}
