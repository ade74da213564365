import type { GradedExercise } from '../../../grader/index.ts';
import type { GradebookCell } from '../../points/gradebook/cell.ts';
import type { GradebookRow } from '../../points/gradebook/gradebook.ts';
import type { OpenedClass } from '../../points/opened-class.ts';
import { getVisibleRecord, listExerciseNotes } from '../pages/feedback.ts';

/** A student's result for one exercise, ready for export. */
export interface ExerciseResult {
  readonly cell: GradebookCell;
  /** Null if there's no verdict, because nothing was submitted or it couldn't be graded. */
  readonly graded: GradedExercise | null;
  /** Explanations for the points, one sentence each. */
  readonly notes: readonly string[];
}

/**
 * Lists a student's results on the assignment's scale, including the exercises that have no record.
 */
export async function listExerciseResults(
  course: OpenedClass,
  row: GradebookRow,
): Promise<ExerciseResult[]> {
  const results: ExerciseResult[] = [];
  for (const cell of row.cells) {
    const exercise = course.exercise(cell.exercise);
    const part = { exercise, cell, record: await course.getLearnerRecord(cell.job) };
    const record = getVisibleRecord(part);
    results.push({
      cell,
      graded: record && { exercise, record: { ...record, points: cell.points } },
      notes: listExerciseNotes(row, part),
    });
  }
  return results;
}
