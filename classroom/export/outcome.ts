import { type Cell, isDecided } from '../gradebook/cell.ts';
import { type GradebookRow, hasGrade } from '../gradebook/gradebook.ts';

/** What another system gets for a learner: points, no grade because they are excused, or none because it is not known yet. */
export type Outcome = number | 'excused' | 'ungraded';

/** A learner's outcome; with `zeros`, what has no grade counts as 0. */
export function outcomeOf(row: GradebookRow, zeros = false): Outcome {
  if (row.excused) return 'excused';
  return zeros || hasGrade(row) ? row.total : 'ungraded';
}

/** The points of one exercise; null where there are none to tell, just as for the whole. */
export function pointsOf({ excused }: GradebookRow, cell: Cell, zeros = false): number | null {
  return excused || !(zeros || isDecided(cell)) ? null : cell.points;
}
