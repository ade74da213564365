import { ClassInputError } from '../assignment/class-input-error.ts';
import type { OpenedClass } from '../opened-class.ts';
import { findLearnerCell } from './find-learner-row.ts';
import { linesOf } from './find-line.ts';

/** A comment on a line of the file that counts; `text` null takes it back. */
export interface GivenComment {
  readonly learner: string;
  readonly exercise: string;
  /** Counts from 1. */
  readonly line: number;
  readonly text: string | null;
  /** See ByHand. */
  readonly since?: number;
}

/** Keeps a teacher's comment; gives the line that it stands beside. Throws ClassInputError where there is no such line. */
export async function commentLine(course: OpenedClass, given: GivenComment): Promise<string> {
  const { learner, exercise, line } = given;
  const { cell, id } = await findLearnerCell(course, learner, exercise);
  const { job } = cell;
  if (job === null)
    throw new ClassInputError(
      `${learner} has no file for ${exercise}.`,
      'You can only comment on a file that was submitted.',
    );
  const lines = linesOf(await course.readHandedIn(job));
  const code = lines[line - 1];
  if (code === undefined)
    throw new ClassInputError(
      `The file has no line ${line}: it ends at line ${lines.length}.`,
      'Line numbers start at 1, as in an editor.',
    );
  await course.store.data.adjustments.comment({ ...given, learner: id, job }, given.since);
  return code;
}
