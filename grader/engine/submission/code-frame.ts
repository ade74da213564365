import { makeVisible } from '../../../text/index.ts';

/** Characters of a long line that are kept, and how many of them before the place. */
const kept = 48;
const before = 30;

/**
 * The line that is meant, and below it a mark at the place. Line and column count from 1; a long line is cut around the
 * place. Empty where the text has no such line, or nothing on it.
 */
export function codeFrame(text: string, line: number, column: number): string {
  const whole = text.split(/\r?\n/)[line - 1]?.replaceAll('\t', ' ') ?? '';
  if (whole.trim() === '') return '';
  const source = whole.trimStart();
  const place = Math.max(0, column - 1 - (whole.length - source.length));
  const start = Math.max(0, Math.min(place - before, source.length - kept));
  const shown = makeVisible(source.slice(start, start + kept), kept);
  const gutter = `  ${line} │ `;
  const mark = ' '.repeat(makeVisible(source.slice(start, place), kept).length);
  return `${gutter}${shown}\n${' '.repeat(gutter.length - 2)}│ ${mark}^`;
}
