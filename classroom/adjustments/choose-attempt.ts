import { ClassInputError } from '../assignment/class-input-error.ts';
import { getAttemptNumber } from '../gradebook/attempts.ts';
import type { OpenedClass } from '../opened-class.ts';
import { findLearnerRow } from './find-learner-row.ts';

/** Selects the attempt that counts for a learner. Null restores the assignment's default. */
export interface ChooseAttemptOptions {
  readonly learner: string;
  readonly attempt: number | null;
  readonly reason: string;
  /** For optimistic concurrency. See AdjustmentLog. */
  readonly since?: number;
}

/**
 * Records which attempt counts and returns the learner's id. Throws ClassInputError if they didn't
 * make that attempt.
 */
export async function chooseAttempt(
  course: OpenedClass,
  options: ChooseAttemptOptions,
): Promise<string> {
  const { attempt, reason } = options;
  const learner = (await findLearnerRow(course, options.learner)).learner.id;
  const attempts = await listAttempts(course, learner);
  if (attempt !== null && !attempts.includes(attempt))
    throw new ClassInputError(
      `${learner} has no attempt ${attempt}.`,
      attempts.length === 0
        ? 'Nothing was submitted.'
        : `The attempts are ${attempts.join(', ')}, oldest first.`,
    );
  await course.store.data.adjustments.append(
    'decisions',
    { learner, about: 'attempt', value: attempt, reason },
    options.since,
  );
  return learner;
}

/**
 * Returns the numbers of the attempts in which a learner submitted something for the assignment,
 * oldest first.
 */
export async function listAttempts(course: OpenedClass, id: string): Promise<number[]> {
  const works = (await course.store.data.works()).filter(
    ({ learner, missing }) => learner === id && missing !== 'not-submitted',
  );
  return [...new Set(works.map(getAttemptNumber))].sort((a, b) => a - b);
}
