import { bodyRows, isWide } from '../../components/layout.ts';
import { panelBorder } from '../../components/panel.ts';
import type { ScreenContext } from '../../session/screen-context.ts';

export interface ExerciseLayout {
  /** Whether the brief and the verdict are shown side by side. */
  readonly sideBySide: boolean;
  /** The outer widths of the panels. */
  readonly brief: number;
  readonly verdict: number;
  readonly overlay: number;
  readonly height: number;
}

/** Computes the panel sizes of the exercise screen. */
export function exerciseLayout({
  size,
  screenReader,
}: Pick<ScreenContext, 'size' | 'screenReader'>): ExerciseLayout {
  const { columns } = size;
  const height = bodyRows(size);
  if (!isWide(size) || screenReader)
    return { sideBySide: false, brief: columns, verdict: columns, overlay: columns, height };
  const brief = Math.floor((columns - 1) / 2);
  return { sideBySide: true, brief, verdict: columns - 1 - brief, overlay: columns, height };
}

/** Returns the outer height of the list of saved versions, which leaves most rows to the diff. */
export function versionListHeight({ height }: ExerciseLayout, count: number): number {
  return count === 0 ? 0 : Math.min(count, Math.floor(height / 3)) + panelBorder.rows;
}

/** Returns the usable width inside a panel. */
export function panelInnerWidth(width: number): number {
  return width - panelBorder.columns;
}

/** The gutter to the left of the verdict, which holds the selection marker. */
export const cursorWidth = 2;
