import type { OpenedClass } from '../opened-class.ts';
import { findLearnerRow } from './find-learner-row.ts';

/** A comment on all that a learner handed in; `text` null takes it back. */
export interface GivenOverallComment {
  readonly learner: string;
  readonly text: string | null;
  /** See ByHand. */
  readonly since?: number;
}

/** Keeps a teacher's comment on a whole work; gives the learner's id. Throws ClassInputError for an unknown name. */
export async function commentOverall(
  course: OpenedClass,
  given: GivenOverallComment,
): Promise<string> {
  const learner = (await findLearnerRow(course, given.learner)).learner.id;
  // In the form that a browser's field gives back, so that to look at it is no change.
  const text = given.text?.replace(/\r\n?/g, '\n').trim() || null;
  await course.store.data.adjustments.commentOverall({ learner, text }, given.since);
  return learner;
}
