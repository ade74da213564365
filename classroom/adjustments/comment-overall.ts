import type { OpenedClass } from '../opened-class.ts';
import { findLearnerRow } from './find-learner-row.ts';

/** A comment on a learner's whole submission. A null `text` removes it. */
export interface OverallCommentOptions {
  readonly learner: string;
  readonly text: string | null;
  /** For optimistic concurrency. See AdjustmentLog. */
  readonly since?: number;
}

/**
 * Saves a teacher's overall comment and returns the learner's id. Throws ClassInputError for an
 * unknown name.
 */
export async function commentOverall(
  course: OpenedClass,
  options: OverallCommentOptions,
): Promise<string> {
  const learner = (await findLearnerRow(course, options.learner)).learner.id;
  // Normalize the text as a browser's text field does, so that merely viewing it doesn't count as a
  // change.
  const text = options.text?.replace(/\r\n?/g, '\n').trim() || null;
  await course.store.data.adjustments.append('overall_comments', { learner, text }, options.since);
  return learner;
}
