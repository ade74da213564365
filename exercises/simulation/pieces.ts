import { span } from './picture.ts';
import type { Line } from './simulation.ts';

/** Columns of a line whose characters are one column wide. */
export function widthOf(line: Line): number {
  return line.reduce((sum, { text }) => sum + [...text].length, 0);
}

/** The width of the widest line; 0 for none. */
export function widest(lines: readonly Line[]): number {
  return Math.max(0, ...lines.map(widthOf));
}

/** One line of those that are not empty, with so many spaces between them. */
export function spaced(lines: readonly Line[], gap: number): Line {
  return lines
    .filter((line) => widthOf(line) > 0)
    .flatMap((line, index) => (index > 0 ? [span(' '.repeat(gap)), ...line] : line));
}

/** At least so wide. */
export function padded(line: Line, columns: number): Line {
  return [...line, span(' '.repeat(Math.max(0, columns - widthOf(line))))];
}

/** In brackets, if the learner's file decided it. */
export function marked(line: Line, mine: boolean | undefined): Line {
  return mine ? [span('[', 'accent'), ...line, span(']', 'accent')] : line;
}
