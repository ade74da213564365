import { escapeControlChars } from '../../../text/index.ts';

/** How many characters of a long line to show, and how many of those come before the position. */
const maxShownChars = 48;
const charsBeforeCaret = 30;

/**
 * Formats a source line with a caret under the given position (both 1-based). A long line is
 * cropped around the position. Returns an empty string if the line is missing or blank.
 */
export function formatCodeFrame(text: string, line: number, column: number): string {
  const fullLine = text.split(/\r?\n/)[line - 1]?.replaceAll('\t', ' ') ?? '';
  if (fullLine.trim() === '') return '';
  const source = fullLine.trimStart();
  const offset = Math.max(0, column - 1 - (fullLine.length - source.length));
  const start = Math.max(0, Math.min(offset - charsBeforeCaret, source.length - maxShownChars));
  const shown = escapeControlChars(source.slice(start, start + maxShownChars), maxShownChars);
  const gutter = `  ${line} │ `;
  const padding = ' '.repeat(escapeControlChars(source.slice(start, offset), maxShownChars).length);
  return `${gutter}${shown}\n${' '.repeat(gutter.length - 2)}│ ${padding}^`;
}
