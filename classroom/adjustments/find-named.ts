import { ClassInputError } from '../assignment/class-input-error.ts';
import { readKnownNames } from '../export/lms-table/known-names.ts';
import type { Cell } from '../gradebook/cell.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import type { Question } from '../gradebook/questions.ts';
import { chooseLearner } from '../matching/choose-learner.ts';
import type { OpenedClass } from '../opened-class.ts';

/** A learner's line by id, whole name, e-mail address or login. Throws ClassInputError unless just one fits. */
export async function findRow(
  course: OpenedClass,
  learner: string,
  among?: readonly GradebookRow[],
): Promise<GradebookRow> {
  const rows = among ?? (await course.gradebook()).rows;
  const known = readKnownNames(await course.store.book.fact('names'));
  return chooseLearner(rows, (row) => ({ ...row.learner, ...known(row.learner) }), learner);
}

interface FoundCell {
  readonly cell: Cell;
  readonly row: GradebookRow;
  readonly id: string;
  /** The open ones about this learner. */
  readonly questions: readonly Question[];
}

/** A learner's exercise. Throws ClassInputError for an unknown name. */
export async function findCell(
  course: OpenedClass,
  learner: string,
  exercise: string,
): Promise<FoundCell> {
  const known = course.rules().exercises.map(({ id }) => id);
  if (!known.includes(exercise))
    throw new ClassInputError(
      `The class has no exercise "${exercise}".`,
      `Its exercises are: ${known.join(', ')}.`,
    );
  const { rows, questions } = await course.gradebook();
  const row = await findRow(course, learner, rows);
  const { id } = row.learner;
  const cell = row.cells.find((one) => one.exercise === exercise)!;
  return { cell, row, id, questions: questions.filter(({ learners }) => learners.includes(id)) };
}
