import { line, plainText, wrapLine } from '../../../text/index.ts';
import { getTerminalInfo, printText } from '../../terminal.ts';

/**
 * Prints indented lines. On a terminal, long lines wrap with a hanging indent. In a pipe they stay
 * intact for `grep`.
 */
export function printWrapped(text: string): void {
  const { interactive, columns } = getTerminalInfo();
  const wrap = (_: string, indent: string, rest: string) =>
    wrapLine(line(rest), columns - indent.length - 2, () => true)
      .map((part, index) => `${indent}${index > 0 ? '  ' : ''}${plainText(part).trimEnd()}`)
      .join('\n');
  printText(interactive ? text.replace(/^( *)(.+)$/gm, wrap) : text);
}
