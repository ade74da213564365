import type { Size } from '../session/screen-context.ts';

/** The smallest usable terminal size. */
export const minTerminalSize: Size = { columns: 60, rows: 16 };

/** Rows that every screen reserves for the header, the status line and the footer. */
const reservedRows = 3;

/**
 * Returns the height of a screen's body. One terminal row stays empty, because filling it would
 * make the terminal scroll.
 */
export function bodyRows(size: Size): number {
  return Math.max(1, size.rows - 1 - reservedRows);
}

/** Returns whether the terminal is wide enough for two columns. */
export function isWide(size: Size): boolean {
  return size.columns >= 112;
}

export function isTooSmall(size: Size): boolean {
  return size.columns < minTerminalSize.columns || size.rows < minTerminalSize.rows;
}

/** Returns whether a new tmux pane fits beside the UI. Otherwise, it goes below. */
export function fitsPaneBeside({ columns }: Size): boolean {
  return columns > 2 * minTerminalSize.columns;
}

/** Returns the height of a new tmux pane that leaves the UI at least its minimum size. */
export function newPaneRows(size: Size): number {
  const { rows } = size;
  if (fitsPaneBeside(size)) return rows;
  return Math.min(rows - minTerminalSize.rows - 1, Math.floor(rows / 2));
}
