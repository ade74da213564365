import { type GradebookCell, isDecided } from '../../points/gradebook/cell.ts';
import { type GradebookRow, hasGrade } from '../../points/gradebook/gradebook.ts';

/** What is exported for a student: their points, or the reason why they have no grade. */
export type Outcome = number | 'excused' | 'ungraded';

/** Returns a student's outcome. With `zeros`, ungraded work counts as 0. */
export function getOutcome(row: GradebookRow, zeros = false): Outcome {
  if (row.excused) return 'excused';
  return zeros || hasGrade(row) ? row.total : 'ungraded';
}

/** Lists the students whom an export has to leave out, because their grade is still pending. */
export function listUngraded(rows: readonly GradebookRow[], zeros = false): GradebookRow[] {
  return rows.filter((row) => getOutcome(row, zeros) === 'ungraded');
}

/** Returns the points for one exercise, or null if the student is excused or it's ungraded. */
export function getExportedPoints(
  { excused }: GradebookRow,
  cell: GradebookCell,
  zeros = false,
): number | null {
  return excused || !(zeros || isDecided(cell)) ? null : cell.points;
}
