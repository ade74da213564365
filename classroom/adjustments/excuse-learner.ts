import type { Assignment } from '../assignment/assignment.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import { type LearnerNames, resolveLearner } from '../matching/resolve-learner.ts';
import type { OpenedClass } from '../opened-class.ts';
import { findLearnerRow } from './find-learner-row.ts';

/** Whether a learner gets no grade. */
export interface Excusal {
  readonly learner: string;
  readonly excused: boolean;
  readonly reason: string;
  /** See ByHand. */
  readonly since?: number;
}

/** Excuses a learner, or says that they are not excused, whatever roster and assignment say. Gives their id. Throws ClassInputError. */
export async function excuseLearner(
  course: OpenedClass,
  { excused, reason, ...given }: Excusal,
): Promise<string> {
  const learner = (await findLearnerRow(course, given.learner)).learner.id;
  await course.store.data.adjustments.decide(
    { learner, about: 'excused', value: Number(excused), reason },
    given.since,
  );
  return learner;
}

/** The ids of those whom an assignment excuses. Throws ClassInputError for a name that fits nobody, or several. */
export function listExcused(
  { excused }: Assignment,
  learners: readonly LearnerNames[],
  roster: readonly LearnerNames[] | null,
): string[] {
  const listed = new Map(roster?.map((one) => [one.id, one]));
  return excused.map((typed) => {
    try {
      return resolveLearner(learners, (one) => listed.get(one.id) ?? one, typed).id;
    } catch (error) {
      const { message, fix } = error as ClassInputError;
      throw new ClassInputError(`The assignment excuses "${typed}". ${message}`, fix);
    }
  });
}
