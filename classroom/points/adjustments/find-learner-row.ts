import { listMatchingIds } from '../../../text/index.ts';
import { resolveLearner } from '../../authors/matching/resolve-learner.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { createNameLookup } from '../../store/known-names.ts';
import type { Question } from '../../store/questions.ts';
import type { GradebookCell } from '../gradebook/cell.ts';
import { getCell } from '../gradebook/get-cell.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import type { OpenedClass } from '../opened-class.ts';

/**
 * Finds a student's gradebook row by id, name, email address or login. Throws ClassInputError
 * unless exactly one matches.
 */
export async function findLearnerRow(
  course: OpenedClass,
  learner: string,
  candidates?: readonly GradebookRow[],
): Promise<GradebookRow> {
  const rows = candidates ?? (await course.gradebook()).rows;
  const getNames = createNameLookup(await course.store.data.facts.get('names'));
  return resolveLearner(rows, (row) => ({ ...row.learner, ...getNames(row.learner) }), learner);
}

/** A student's grade for an exercise, and its context. */
export interface FoundCell {
  readonly cell: GradebookCell;
  readonly row: GradebookRow;
  /** The whole class. */
  readonly rows: readonly GradebookRow[];
  readonly id: string;
  /** The open questions about this student. */
  readonly questions: readonly Question[];
}

/**
 * Finds a student's gradebook cell for an exercise. Throws ClassInputError for an unknown student
 * or exercise.
 */
export async function findLearnerCell(
  course: OpenedClass,
  learner: string,
  exerciseName: string,
): Promise<FoundCell> {
  const exercise = resolveExercise(course, exerciseName);
  const { rows, questions } = await course.gradebook();
  const row = await findLearnerRow(course, learner, rows);
  const { id } = row.learner;
  const cell = getCell(row, exercise);
  return {
    cell,
    row,
    rows,
    id,
    questions: questions.filter(({ learners }) => learners.includes(id)),
  };
}

/** Like a student, an exercise can be named by any unique part of its name. */
export function resolveExercise(course: OpenedClass, name: string): string {
  const ids = course.rules().exercises.map(({ id }) => id);
  const query = name.toLowerCase().replace(/\.ts$/, '');
  const hasAllWords = (id: string): boolean =>
    query.split(/[-/ ]+/).every((word) => id.split(/[-/]/).includes(word));
  const exact = listMatchingIds(query, ids);
  const matches = exact.length > 0 ? exact : ids.filter(hasAllWords);
  if (matches.length === 1) return matches[0]!;
  if (matches.length > 1)
    throw new ClassInputError(
      `"${name}" matches several exercises.`,
      `Use one of: ${matches.join(', ')}.`,
    );
  throw new ClassInputError(
    `The class has no exercise "${name}".`,
    `Its exercises are: ${ids.join(', ')}.`,
  );
}
