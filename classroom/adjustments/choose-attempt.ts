import { ClassInputError } from '../assignment/class-input-error.ts';
import { getAttemptNumber } from '../gradebook/attempts.ts';
import type { OpenedClass } from '../opened-class.ts';
import { findLearnerRow } from './find-learner-row.ts';

/** The attempt of a learner that counts; null leaves it to the assignment again. */
export interface ChosenAttempt {
  readonly learner: string;
  readonly attempt: number | null;
  readonly reason: string;
  /** See ByHand. */
  readonly since?: number;
}

/** Chooses an attempt by hand; gives the learner's id. Throws ClassInputError for one that the learner did not make. */
export async function chooseAttempt(course: OpenedClass, given: ChosenAttempt): Promise<string> {
  const { attempt, reason } = given;
  const learner = (await findLearnerRow(course, given.learner)).learner.id;
  const made = await listAttempts(course, learner);
  if (attempt !== null && !made.includes(attempt))
    throw new ClassInputError(
      `${learner} has no attempt ${attempt}.`,
      made.length === 0
        ? 'Nothing was submitted.'
        : `The attempts are ${made.join(', ')}, oldest first.`,
    );
  await course.store.data.adjustments.decide(
    { learner, about: 'attempt', value: attempt, reason },
    given.since,
  );
  return learner;
}

/** The numbers of the attempts in which a learner handed in something that counts, oldest first. */
export async function listAttempts(course: OpenedClass, id: string): Promise<number[]> {
  const works = (await course.store.data.works()).filter(
    ({ learner, missing }) => learner === id && missing !== 'not-submitted',
  );
  return [...new Set(works.map(getAttemptNumber))].sort((a, b) => a - b);
}
