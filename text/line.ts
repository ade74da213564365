import type { Meaning } from './meaning.ts';
import { widthOf } from './width.ts';

/** A piece of text with one look. */
export interface Span {
  readonly text: string;
  readonly as?: readonly Meaning[];
  /** Where it leads, for terminals that know links. */
  readonly href?: string;
  readonly click?: Click;
  /** The pane that it lies in, where a screen has several. A click or the wheel gives that pane the keys. */
  readonly pane?: string;
}

/** What a click means: first something is picked, then a key is pressed. What cannot be taken back belongs to the key. */
export interface Click {
  /** `what` names one of the `picks` of the screen. */
  readonly pick?: { readonly what: string; readonly id: string };
  readonly key?: string;
}

/** One line of the screen. */
export type Line = readonly Span[];

/** A span that means this. */
export function span(text: string, ...as: Meaning[]): Span {
  return as.length > 0 ? { text, as } : { text };
}

/** A line of one span. */
export function line(text: string, ...as: Meaning[]): Line {
  return [span(text, ...as)];
}

/** A text with code in backticks, as a line. */
export function markCode(text: string): Line {
  return text.split('`').map((part, i) => (i % 2 === 1 ? span(part, 'code') : span(part)));
}

/** The line's letters, without looks. */
export function plainText(spans: Line): string {
  return spans.map((part) => part.text).join('');
}

/** Columns that the line takes. */
export function lineWidth(spans: Line): number {
  return spans.reduce((sum, part) => sum + widthOf(part.text), 0);
}

/** The same line, every part meaning this as well. */
export function meaning(spans: Line, ...as: Meaning[]): Line {
  return spans.map((part) => ({ ...part, as: [...(part.as ?? []), ...as] }));
}

/** The same line, where a click means this, except on parts that have a meaning of their own. */
export function clickable(spans: Line, click: Click): Line {
  return spans.map((part) => ({ click, ...part }));
}

/** The same for a line that stands for something, such as a row of a list. */
export function pickable(spans: Line, what: string, id: string | number, key?: string): Line {
  return clickable(spans, { pick: { what, id: String(id) }, key });
}

/** The same lines as a pane. */
export function inPane(lines: readonly Line[], pane: string): Line[] {
  return lines.map((spans) => spans.map((part) => ({ ...part, pane })));
}

/** The span that covers a column. */
export function spanAt(spans: Line, column: number): Span | undefined {
  let end = 0;
  return spans.find(({ text }) => {
    end += widthOf(text);
    return column < end;
  });
}

/** Lines moved to the right: a mark stands before the first one, blanks of its width before the others. */
export function indentLines(lines: readonly Line[], before: Line | string): Line[] {
  const mark = typeof before === 'string' ? line(before) : before;
  const blank = span(' '.repeat(lineWidth(mark)));
  return lines.map((text, index) => [...(index === 0 ? mark : [blank]), ...text]);
}

/** Pieces of text below each other, an empty line between them; empty pieces vanish. */
export function separatePieces(pieces: readonly (readonly Line[])[]): Line[] {
  return pieces
    .filter((lines) => lines.length > 0)
    .flatMap((lines, index) => (index === 0 ? lines : [[], ...lines]));
}
