import type { GradedExercise } from '../../grader/index.ts';
import type { Cell } from '../gradebook/cell.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import type { OpenedClass } from '../opened-class.ts';
import { getVisibleRecord, listExerciseNotes } from '../pages/feedback.ts';

/** An exercise as it counts in the class, with what the learner's file did where it was graded. */
export interface CountedExercise {
  readonly cell: Cell;
  /** Null without a verdict: nothing was handed in, or it could not be graded. */
  readonly graded: GradedExercise | null;
  /** What the points do not say by themselves, a sentence each. */
  readonly notes: readonly string[];
}

/** A learner's exercises as they count: with the class's points, and with those that have no record. */
export async function listCounted(
  course: OpenedClass,
  row: GradebookRow,
): Promise<CountedExercise[]> {
  const counted: CountedExercise[] = [];
  for (const cell of row.cells) {
    const exercise = course.exercise(cell.exercise);
    const part = { exercise, cell, record: await course.recordOf(cell.job) };
    const record = getVisibleRecord(part);
    counted.push({
      cell,
      graded: record && { exercise, record: { ...record, points: cell.points } },
      notes: listExerciseNotes(row, part),
    });
  }
  return counted;
}
