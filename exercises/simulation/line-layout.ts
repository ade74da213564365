import { type Line, type Span, span } from './picture.ts';
import { padText, textWidth } from './text-width.ts';

/** Returns a line's width in columns. */
export function widthOf(line: Line): number {
  return line.reduce((sum, { text }) => sum + textWidth(text), 0);
}

/** Returns the width of the widest line, or 0 if there are none. */
export function maxWidth(lines: readonly Line[]): number {
  return Math.max(0, ...lines.map(widthOf));
}

/** Joins the nonempty lines into one, with `gap` spaces between them. */
export function joinLines(lines: readonly Line[], gap: number): Line {
  return lines
    .filter((line) => widthOf(line) > 0)
    .flatMap((line, index) => (index > 0 ? [span(' '.repeat(gap)), ...line] : line));
}

/** Pads a line with spaces to at least `columns` wide. */
export function padLine(line: Line, columns: number): Line {
  return [...line, span(' '.repeat(Math.max(0, columns - widthOf(line))))];
}

/** Pads a span with spaces to at least `columns` wide. */
export function padSpan({ text, tone }: Span, columns: number): Span {
  return span(padText(text, columns), tone);
}

/** Joins texts with padding, so that each starts at its column, counting from the first. */
export function alignText(columns: readonly number[], texts: readonly string[]): string {
  return texts.reduce((joined, text, i) => padText(joined, columns[i]! - columns[0]!) + text, '');
}

/** Wraps a line in brackets if it shows the learner's code or one of its decisions. */
export function highlight(line: Line, mine: boolean | undefined): Line {
  return mine ? [span('[', 'accent'), ...line, span(']', 'accent')] : line;
}
