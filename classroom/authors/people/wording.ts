import { quoteShellArg } from '../../../platform/index.ts';
import type { Choices } from '../../inputs/assignment/answers.ts';
import { formatIdentity, type Identity } from '../../inputs/assignment/identity.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import { ambiguousLearnerError } from '../matching/resolve-learner.ts';
import { type Doubt, newStudent, type WeakLink } from './link-people.ts';

const maxCandidates = 10;

/** Asks whether a student who joined is one who left. `where` is the week or the roster. */
export function describeDoubt({ joined, candidates }: Doubt, where: string): string {
  return `${formatIdentity(joined)} is new in ${where}, but may be the same person as someone who left: ${formatNameList(candidates.map(formatIdentity))}.`;
}

/** Lists the answers to that question. */
export function listChoices({ candidates }: Doubt): Choices {
  const names = candidates.slice(0, maxCandidates).map(formatIdentity);
  return {
    ...Object.fromEntries(names.map((name) => [name, 'the same person'])),
    [newStudent]: 'a different person',
  };
}

/** Returns a note that lists the weak links and says how to undo one, if there are any. */
export function describeWeakLinks(
  links: readonly WeakLink[],
  getSubject: (row: Identity) => string,
): string[] {
  const [first] = links;
  if (!first) return [];
  const pairs = links.map(
    ({ earlier, later }) => `${formatIdentity(earlier)} is now ${formatIdentity(later)}`,
  );
  const option = (answer: string) =>
    `--answer ${quoteShellArg(`${getSubject(first.later)}=${answer}`)}`;
  return [
    `Counted as the same person, although the rosters only partly agree: ${pairs.join('; ')}. To separate two people, add an option like ${option(newStudent)}. To confirm, use ${option(formatIdentity(first.earlier))}.`,
  ];
}

/** The error for an answer that doesn't name exactly one student who left. */
export function invalidAnswerError(
  subject: string,
  answer: string,
  matches: readonly Identity[],
): ClassInputError {
  if (matches.length > 1) return ambiguousLearnerError(matches, answer);
  return new ClassInputError(
    `"${answer}" isn't a valid answer for "${subject}": no such student left, or someone else is already linked to them.`,
    `Write the name and id from the earlier roster, as in "Ada Abel (1001)", or "${newStudent}" for a different person.`,
  );
}
