import { fitLine, type Line, span, withStyle } from '../../../text/index.ts';
import { type Movement, movementDelta } from '../text/page.ts';

/** The total and visible number of a list's rows. */
export interface ListSize {
  readonly length: number;
  readonly height: number;
}

/** Returns the index of the selected row after a movement. */
export function moveIndex(to: Movement, index: number, { length, height }: ListSize): number {
  if (to === 'top') return 0;
  const target = to === 'bottom' ? length : index + movementDelta(to, height);
  return Math.max(0, Math.min(target, length - 1));
}

/** Returns the first visible row that puts `index` as near the middle as it can get. */
export function topToCenter(index: number, { length, height }: ListSize): number {
  return Math.max(0, Math.min(index - Math.floor(height / 2), length - height));
}

/** Indents a row by two columns. The selected one gets a marker there, and is highlighted. */
export function listRow(content: Line, isSelected: boolean, width: number): Line {
  const row = [span(isSelected ? '▸ ' : '  ', 'accent'), ...content];
  return isSelected ? withStyle(fitLine(row, width), 'selected') : row;
}
