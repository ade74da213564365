// Applies answers such as `--answer 'k8s-ben=Ben Brandt'`, which say whose work an entry is.

import type { Answers } from '../../inputs/assignment/answers.ts';
import { formatIdentity } from '../../inputs/assignment/identity.ts';
import { meanings } from '../../inputs/assignment/meanings.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import type { Submission } from '../../uploads/unpacking/submission.ts';
import { type Assignee, formatAssignee, resolveAssignee } from '../matching/resolve-assignee.ts';

/** Returns the student or team that the teacher has assigned an entry to, if any. */
export function findAssignee(
  entry: string,
  roster: readonly RosterLearner[] | null,
  answers: Answers,
): Assignee | undefined {
  return answers.tryParse(entry, (answer) => {
    if (Object.hasOwn(meanings, answer)) return undefined;
    if (!roster)
      throw new ClassInputError(
        `"${entry}" can't be assigned to "${answer}", because the class has no roster.`,
        'Add --roster, or rename the entry after its student.',
      );
    // A part of a name could match someone else on a later roster, so remember the name and the id.
    const isNamed = (row: RosterLearner) =>
      [row, ...(row.former ?? [])].some((one) => formatIdentity(one) === answer);
    const owner = roster.find(isNamed) ?? resolveAssignee(roster, answer);
    answers.restate(entry, formatAssignee(owner));
    return owner;
  });
}

/**
 * Returns the student or team that a submission's entries are assigned to. Throws ClassInputError
 * if the answers disagree with each other or with the roster's `entry` column.
 */
export function findAssignment(
  entries: readonly string[],
  roster: readonly RosterLearner[] | null,
  answers: Answers,
): Pick<Submission, 'assignedId' | 'assignedTeam'> {
  const assigned = entries.map((entry) => findAssignee(entry, roster, answers));
  const answered = entries.find((_, index) => assigned[index]);
  if (answered === undefined) return {};
  const listed = roster!.filter(({ id, entry }) => entry !== id && entries.includes(entry));
  const owners = [...new Set([...assigned, ...listed])]
    .filter((one) => one !== undefined)
    .filter((one) => typeof one === 'string' || !assigned.includes(one.group));
  const owner = owners[0]!;
  if (owners.length === 1)
    return typeof owner === 'string' ? { assignedTeam: owner } : { assignedId: owner.id };
  throw new ClassInputError(
    `The submission with "${answered}" is assigned to ${owners.map(formatAssignee).join(' and to ')}.`,
    `Keep one answer or one cell in the roster's "entry" column. To remove an earlier answer, use --forget.`,
  );
}
