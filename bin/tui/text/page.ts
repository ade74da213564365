import type { Line } from '../../../text/index.ts';
import type { Position } from '../ports.ts';

/** A long text with a width: its lines, the line where each block starts, and how many lines are visible. */
export interface Page {
  readonly lines: readonly Line[];
  readonly starts: readonly number[];
  readonly height: number;
}

/** Puts blocks below each other, an empty line between them. */
export function pageOf(blocks: readonly (readonly Line[])[], height: number): Page {
  const lines: Line[] = [];
  const starts: number[] = [];
  for (const block of blocks) {
    if (lines.length > 0 && block.length > 0) lines.push([]);
    starts.push(lines.length);
    lines.push(...block);
  }
  return { lines, starts, height };
}

/** The line at the top of the screen for a position; a position survives a change of width. */
export function topOf(position: Position, page: Page): number {
  const start = page.starts[position.block] ?? 0;
  const end = page.starts[position.block + 1] ?? page.lines.length;
  return clampTop(Math.min(start + position.line, Math.max(start, end - 1)), page);
}

/** The position of a line. */
export function positionAt(top: number, page: Page): Position {
  const line = clampTop(top, page);
  const block = Math.max(
    0,
    page.starts.findLastIndex((start) => start <= line),
  );
  return { block, line: line - (page.starts[block] ?? 0) };
}

/** Is there nothing above the visible part, nothing below it? */
export function edges(page: Pick<Page, 'lines' | 'height'>, top: number) {
  const at = clampTop(top, page);
  return { atTop: at === 0, atEnd: at + page.height >= page.lines.length };
}

/** The lines that are visible from `top`. */
export function visibleLines(page: Page, top: number): readonly Line[] {
  return page.lines.slice(top, top + page.height);
}

/** How far the end of the visible part is, in percent. */
export function percent(page: Pick<Page, 'lines' | 'height'>, top: number): number {
  if (page.lines.length <= page.height) return 100;
  return Math.floor((100 * Math.min(page.lines.length, top + page.height)) / page.lines.length);
}

/** A first line that does not show emptiness below the text. */
export function clampTop(top: number, page: Pick<Page, 'lines' | 'height'>): number {
  return Math.max(0, Math.min(top, page.lines.length - page.height));
}

/** Ways to move through a text or a list. */
export type Movement = Stride | 'top' | 'bottom';

/** Those that go over a number of rows. */
export type Stride = 'down' | 'up' | 'page-down' | 'page-up' | 'half-down' | 'half-up';

/** Where a movement leads from `top`. */
export function moveTop(to: Movement, top: number, page: Page): number {
  if (to === 'top') return 0;
  if (to === 'bottom') return clampTop(page.lines.length, page);
  return clampTop(top + stepsBy(to, page.height), page);
}

/** Rows that a movement goes over, where `height` are visible. A page keeps two rows in sight. */
export function stepsBy(to: Stride, height: number): number {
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
