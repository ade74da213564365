import { ClassInputError } from '../assignment/class-input-error.ts';
import type { OpenedClass } from '../opened-class.ts';
import { formatLearnerName } from '../people/learner-name.ts';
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
  const { line } = options;
  const { cell, row, id } = await findLearnerCell(course, options.learner, options.exercise);
  const { exercise, job } = cell;
  if (job === null)
    throw new ClassInputError(
      `${formatLearnerName(row.learner)} has no file for ${exercise}.`,
      'You can only comment on a file that was submitted.',
    );
  const lines = splitLines(await course.readSubmittedFile(job));
  const code = lines[line - 1];
  if (code === undefined)
    throw new ClassInputError(
      `The file has no line ${line}: it ends at line ${lines.length}.`,
      'Line numbers start at 1, as in an editor.',
    );
  await course.store.data.adjustments.append(
    'comments',
    { learner: id, exercise, job, line, text: options.text },
    options.since,
  );
  return code;
}
