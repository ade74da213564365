import { ClassInputError } from '../assignment/class-input-error.ts';
import type { OpenedClass } from '../opened-class.ts';
import { findLearnerCell } from './find-learner-row.ts';
import { splitLines } from './find-line.ts';

/** A comment on a line of the file that counts. A null `text` removes it. */
export interface LineCommentOptions {
  readonly learner: string;
  readonly exercise: string;
  /** 1-based. */
  readonly line: number;
  readonly text: string | null;
  /** For optimistic concurrency. See AdjustmentLog. */
  readonly since?: number;
}

/**
 * Saves a teacher's comment and returns the line of code that it's on. Throws ClassInputError if
 * there is no such line.
 */
export async function commentLine(
  course: OpenedClass,
  options: LineCommentOptions,
): Promise<string> {
  const { learner, exercise, line } = options;
  const { cell, id } = await findLearnerCell(course, learner, exercise);
  const { job } = cell;
  if (job === null)
    throw new ClassInputError(
      `${learner} has no file for ${exercise}.`,
      'You can only comment on a file that was submitted.',
    );
  const lines = splitLines(await course.readSubmittedFile(job));
  const code = lines[line - 1];
  if (code === undefined)
    throw new ClassInputError(
      `The file has no line ${line}: it ends at line ${lines.length}.`,
      'Line numbers start at 1, as in an editor.',
    );
  await course.store.data.adjustments.comment({ ...options, learner: id, job }, options.since);
  return code;
}
