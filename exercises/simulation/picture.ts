/** One line of a picture, from left to right. */
export type Line = readonly Span[];

/** A run of text in one tone. */
export interface Span {
  readonly text: string;
  readonly tone: Tone;
  /** In a panel, draws a box around the text, because it stands for a thing such as a Pod. */
  readonly isChip?: boolean;
}

/** The contents of a table cell: one phrase or several. */
export type Cell = string | Span | readonly Span[];

/**
 * A text style. Never rely on it alone to distinguish states, because some users can't see colors.
 */
export type Tone = 'plain' | 'dim' | 'accent' | 'good' | 'bad' | 'warn' | 'strong';

/** The maximum size of a picture, in terminal columns and rows. */
export const pictureSize = { columns: 76, rows: 15 } as const;

/** Creates a run of text in one tone. */
export function span(text: string, tone: Tone = 'plain'): Span {
  return { text, tone };
}

/** Creates a span that stands for a thing, such as a Pod or a request. */
export function chip(text: string, tone?: Tone): Span {
  return { ...span(text, tone), isChip: true };
}

/** Lists the phrases in a cell. */
export function toSpans(cell: Cell): readonly Span[] {
  return line(...[cell].flat());
}

/** Creates a line from spans and strings. Strings get the plain tone. */
export function line(...pieces: readonly (string | Span)[]): Line {
  return pieces.map((piece) => (typeof piece === 'string' ? span(piece) : piece));
}
