import type { Override } from '../../store/adjustments.ts';
import { type GradebookCell, listAllGroups } from './cell.ts';
import type { GradebookRow } from './gradebook.ts';

/** Returns a student's cell for one of the assignment's exercises. */
export function getCell({ cells }: GradebookRow, exercise: string): GradebookCell {
  return cells.find((cell) => cell.exercise === exercise)!;
}

/** Returns a student's manual points for an exercise or one of its test groups, even if ignored. */
export function findOverride(
  row: GradebookRow,
  { exercise, group }: Pick<Override, 'exercise' | 'group'>,
): Pick<Override, 'points' | 'reason' | 'beforeLateness'> | null {
  const cell = getCell(row, exercise);
  return group ? (listAllGroups(cell).find((one) => one.group === group) ?? null) : cell.override;
}
