import type { Assignment } from '../assignment/assignment.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import { type LearnerNames, resolveLearner } from '../matching/resolve-learner.ts';
import type { OpenedClass } from '../opened-class.ts';
import { findLearnerRow } from './find-learner-row.ts';

/** Sets whether a learner is excused, which means that they get no grade. */
export interface ExcuseOptions {
  readonly learner: string;
  readonly excused: boolean;
  readonly reason: string;
  /** For optimistic concurrency. See AdjustmentLog. */
  readonly since?: number;
}

/**
 * Sets whether a learner is excused, overriding the roster and the assignment, and returns their
 * id. Throws ClassInputError.
 */
export async function excuseLearner(
  course: OpenedClass,
  { excused, reason, ...options }: ExcuseOptions,
): Promise<string> {
  const learner = (await findLearnerRow(course, options.learner)).learner.id;
  await course.store.data.adjustments.append(
    'decisions',
    { learner, about: 'excused', value: Number(excused), reason },
    options.since,
  );
  return learner;
}

/**
 * Returns the ids of the learners that an assignment excuses. Throws ClassInputError for an unknown
 * or ambiguous name.
 */
export function listExcused(
  { excused }: Assignment,
  learners: readonly LearnerNames[],
  roster: readonly LearnerNames[] | null,
): string[] {
  const rosterById = new Map(roster?.map((learner) => [learner.id, learner]));
  return excused.map((name) => {
    try {
      return resolveLearner(learners, (learner) => rosterById.get(learner.id) ?? learner, name).id;
    } catch (error) {
      const { message, fix } = error as ClassInputError;
      throw new ClassInputError(`The assignment excuses "${name}". ${message}`, fix);
    }
  });
}
