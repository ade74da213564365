// Applies answers such as `--answer 'k8s-ben=Ben Brandt'`, which say whose work an entry is.

import type { Answers } from '../assignment/answers.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import { resolveLearner } from '../matching/resolve-learner.ts';
import { formatIdentity } from '../people/identity.ts';
import { formatLearnerName } from '../people/learner-name.ts';
import { meanings } from '../unparsed/meanings.ts';

/** Returns the student that the teacher has assigned an entry to, if any. */
export function findAssignedLearner(
  entry: string,
  roster: readonly RosterLearner[] | null,
  answers: Answers,
): RosterLearner | undefined {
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
    const learner = roster.find(isNamed) ?? resolveLearner(roster, (one) => one, answer);
    answers.restate(entry, formatIdentity(learner));
    return learner;
  });
}

/**
 * Returns the id of the student that a submission's entries are assigned to. Throws ClassInputError
 * if the answers disagree with each other or with the roster's `entry` column.
 */
export function findAssignedId(
  entries: readonly string[],
  roster: readonly RosterLearner[] | null,
  answers: Answers,
): string | undefined {
  const assigned = entries.map((entry) => findAssignedLearner(entry, roster, answers));
  const answered = entries.find((_, index) => assigned[index]);
  if (answered === undefined) return undefined;
  const listed = roster!.filter(({ id, entry }) => entry !== id && entries.includes(entry));
  const owners = [...new Set([...assigned, ...listed])].filter((one) => one !== undefined);
  if (owners.length === 1) return owners[0]!.id;
  throw new ClassInputError(
    `The submission with "${answered}" is assigned to ${owners.map(formatLearnerName).join(' and to ')}.`,
    `Keep one answer or one cell in the roster's "entry" column. To remove an earlier answer, use --forget.`,
  );
}
