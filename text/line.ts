import type { TextStyle } from './text-style.ts';
import { widthOf } from './width.ts';

/** A run of text with uniform styling. `as` lists its semantic styles. */
export interface Span {
  readonly text: string;
  readonly as?: readonly TextStyle[];
  /** The link target, for terminals that support hyperlinks. */
  readonly href?: string;
  readonly click?: Click;
  /**
   * The pane that contains the span, on screens with several. Clicking or scrolling focuses that
   * pane.
   */
  readonly pane?: string;
}

/**
 * The effect of a click: it selects an item, then presses a key. Anything irreversible belongs to
 * the key, not the selection.
 */
export interface Click {
  /** `what` names one of the screen's `picks`. */
  readonly pick?: { readonly what: string; readonly id: string };
  readonly key?: string;
}

/** One line of the screen. */
export type Line = readonly Span[];

/** Creates a span with these styles. */
export function span(text: string, ...as: TextStyle[]): Span {
  return as.length > 0 ? { text, as } : { text };
}

/** Creates a line with a single span. */
export function line(text: string, ...as: TextStyle[]): Line {
  return [span(text, ...as)];
}

/** Converts text to a line, styling the parts in backticks as code. */
export function markCode(text: string): Line {
  return text.split('`').map((part, i) => (i % 2 === 1 ? span(part, 'code') : span(part)));
}

/** Returns the line's text without styles. */
export function plainText(spans: Line): string {
  return spans.map((part) => part.text).join('');
}

/** Returns the line's width in terminal columns. */
export function lineWidth(spans: Line): number {
  return spans.reduce((sum, part) => sum + widthOf(part.text), 0);
}

/** Adds styles to every span of a line. */
export function withStyle(spans: Line, ...as: TextStyle[]): Line {
  return spans.map((part) => ({ ...part, as: [...(part.as ?? []), ...as] }));
}

/** Adds a click action to every span that doesn't already have one. */
export function clickable(spans: Line, click: Click): Line {
  return spans.map((part) => ({ click, ...part }));
}

/** Makes a click on the line select the item that it represents, such as a list row. */
export function pickable(spans: Line, what: string, id: string | number, key?: string): Line {
  return clickable(spans, { pick: { what, id: String(id) }, key });
}

/** Assigns the lines to a pane. */
export function inPane(lines: readonly Line[], pane: string): Line[] {
  return lines.map((spans) => spans.map((part) => ({ ...part, pane })));
}

/** Returns the span at a column. */
export function spanAt(spans: Line, column: number): Span | undefined {
  let end = 0;
  return spans.find(({ text }) => {
    end += widthOf(text);
    return column < end;
  });
}

/** Puts `prefix` before the first line, and indents the other lines by its width. */
export function indentLines(lines: readonly Line[], prefix: Line | string): Line[] {
  const marker = typeof prefix === 'string' ? line(prefix) : prefix;
  const blank = span(' '.repeat(lineWidth(marker)));
  return lines.map((text, index) => [...(index === 0 ? marker : [blank]), ...text]);
}

/** Joins blocks of lines with a blank line between them, skipping empty blocks. */
export function joinBlocks(blocks: readonly (readonly Line[])[]): Line[] {
  return blocks
    .filter((lines) => lines.length > 0)
    .flatMap((lines, index) => (index === 0 ? lines : [[], ...lines]));
}
