import type { Line } from '../../../text/index.ts';
import type { Position } from '../ports.ts';

/** A laid-out text: its lines, the first line of each block, and the number of visible lines. */
export interface Page {
  readonly lines: readonly Line[];
  readonly starts: readonly number[];
  readonly height: number;
}

/** Stacks blocks into a page, with a blank line between them. */
export function createPage(blocks: readonly (readonly Line[])[], height: number): Page {
  const lines: Line[] = [];
  const starts: number[] = [];
  for (const block of blocks) {
    if (lines.length > 0 && block.length > 0) lines.push([]);
    starts.push(lines.length);
    lines.push(...block);
  }
  return { lines, starts, height };
}

/**
 * Converts a position to the first visible line. Positions are relative to a block, so they survive
 * a change of width.
 */
export function topLineAt(position: Position, page: Page): number {
  const start = page.starts[position.block] ?? 0;
  const end = page.starts[position.block + 1] ?? page.lines.length;
  return clampTop(Math.min(start + position.line, Math.max(start, end - 1)), page);
}

/** Converts a line number to a position. */
export function positionAt(top: number, page: Page): Position {
  const line = clampTop(top, page);
  const block = Math.max(
    0,
    page.starts.findLastIndex((start) => start <= line),
  );
  return { block, line: line - (page.starts[block] ?? 0) };
}

/** Returns whether the page is scrolled to its top or its end. */
export function scrollEdges(page: Pick<Page, 'lines' | 'height'>, top: number) {
  const clamped = clampTop(top, page);
  return { atTop: clamped === 0, atEnd: clamped + page.height >= page.lines.length };
}

export function visibleLines(page: Page, top: number): readonly Line[] {
  const first = clampTop(top, page);
  return page.lines.slice(first, first + page.height);
}

/** Returns the percentage of the page up to the last visible line. */
export function scrollPercent(page: Pick<Page, 'lines' | 'height'>, top: number): number {
  if (page.lines.length <= page.height) return 100;
  return Math.floor((100 * Math.min(page.lines.length, top + page.height)) / page.lines.length);
}

/** Clamps the first visible line, so that the page can't scroll past its content. */
export function clampTop(top: number, page: Pick<Page, 'lines' | 'height'>): number {
  return Math.max(0, Math.min(top, page.lines.length - page.height));
}

/** A way to move through a text or a list. */
export type Movement = RelativeMovement | 'top' | 'bottom';

/** A movement by a number of rows. */
type RelativeMovement = 'down' | 'up' | 'page-down' | 'page-up' | 'half-down' | 'half-up';

/** Returns the first visible line after a movement. */
export function moveTop(to: Movement, top: number, page: Page): number {
  if (to === 'top') return 0;
  if (to === 'bottom') return clampTop(page.lines.length, page);
  return clampTop(top + movementDelta(to, page.height), page);
}

/** Returns the signed number of rows that a movement covers. Paging overlaps by two rows. */
export function movementDelta(to: RelativeMovement, height: number): number {
  const page = Math.max(1, height - 2);
  const half = Math.max(1, Math.floor(height / 2));
  return {
    down: 1,
    up: -1,
    'page-down': page,
    'page-up': -page,
    'half-down': half,
    'half-up': -half,
  }[to];
}
