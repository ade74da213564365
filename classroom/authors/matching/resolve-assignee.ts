import { formatIdentity } from '../../inputs/assignment/identity.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { formatTeam } from '../../inputs/assignment/team-names.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import {
  type LearnerNames,
  listMatchingLearners,
  listMembers,
  resolveLearner,
} from './resolve-learner.ts';

/** A student, or the name of a team. */
export type Assignee<Learner extends LearnerNames = RosterLearner> = Learner | string;

/** An answer that fits exactly one student means that student, even if a team has the same name. */
export function resolveAssignee<Learner extends LearnerNames>(
  roster: readonly Learner[],
  answer: string,
): Assignee<Learner> {
  const learners = listMatchingLearners(roster, (one) => one, answer);
  const members = listMembers(roster, (one) => one, answer);
  if (members.length === 0 || learners.length === 1)
    return resolveLearner(roster, (one) => one, answer);
  const candidates = [...new Set(members.map(({ group }) => group!)), ...learners];
  if (candidates.length === 1) return candidates[0]!;
  throw new ClassInputError(
    `"${answer}" could mean ${candidates.map(formatAssignee).join(' or ')}.`,
    `Answer with one of these in full, such as "${formatAssignee(candidates[0]!)}".`,
  );
}

export function formatAssignee(owner: Assignee<LearnerNames>): string {
  return typeof owner === 'string' ? formatTeam(owner) : formatIdentity(owner);
}
