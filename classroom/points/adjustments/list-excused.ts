import { type LearnerNames, resolveLearner } from '../../authors/matching/resolve-learner.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';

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
      if (!(error instanceof ClassInputError)) throw error;
      throw new ClassInputError(`The assignment excuses "${name}". ${error.message}`, error.fix);
    }
  });
}
