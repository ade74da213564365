import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { areRosterTeammates } from '../../inputs/assignment/roster-teams.ts';
import { couldBeSamePerson } from '../../inputs/common/name-words.ts';
import { type Match, uncertainMatch } from './match-owner.ts';

/**
 * Evidence of an entry's owner other than its name: a signature in the submission, or a row in a
 * list that came with the download.
 */
export interface Statement {
  /** A human-readable description of the statement and its source. */
  readonly reason: string;
  /** The students it refers to, or null if it matches no one on the roster. */
  readonly match: Match | null;
  /** The words in the statement that could be a person's name. */
  readonly names: string;
  /** The students whom a signature names. Several are evidence about the authors, not the sender. */
  readonly signers?: readonly RosterLearner[];
  /** True if `hand-in` took the signature over from another assignment. */
  readonly isRemembered?: boolean;
}

/** Information from the entry's own name. */
export interface EntryInfo {
  /** The words that could be a person's name. */
  readonly names: string;
  /** All owners, if several students submitted together. */
  readonly partners: readonly RosterLearner[];
}

/**
 * Updates a match with one more statement, and makes it uncertain if they disagree. Only the
 * roster's `entry` column takes precedence.
 */
export function applyStatement(
  match: Match | null,
  statement: Statement,
  entry: EntryInfo,
): Match | null {
  if (match?.method === 'entry' || match?.method === 'like-entry') return match;
  const { signers = [], isRemembered } = statement;
  if (signers.length > 1 && match?.isCertain) return match;
  // Without another clue, the first of a team's names stands for the sender.
  if (signers.length > 1 && !match && !isRemembered) {
    const isListed = signers.some(({ name }) => couldBeSamePerson(entry.names, name));
    if (isListed)
      return { learners: [signers[0]!], isCertain: true, method: 'said', reason: statement.reason };
  }
  if (!match)
    return statement.match && matchFromStatement(statement.match, statement.reason, entry.names);
  const stated = statement.match?.learners ?? [];
  const common = match.learners.filter((one) => stated.includes(one));
  const reason = `${match.reason}, and ${statement.reason}`;
  const isOneOwner = match.method === 'group' ? common.length > 0 : common.length === 1;
  if (match.canBeConfirmed && statement.match?.isCertain && isOneOwner)
    return { learners: common, isCertain: true, method: match.method, reason };
  // Several sections can have a team of this name, but only one has all the signers.
  const team = match.learners.filter((one) =>
    signers.every((signer) => areRosterTeammates(signer, one)),
  );
  if (match.canBeConfirmed && match.method === 'group' && signers.length > 1 && team.length > 0)
    return { learners: team, isCertain: true, method: 'group', reason };
  if (agrees([...match.learners, ...entry.partners], statement)) return match;
  return uncertainMatch(match, [...match.learners, ...stated], statement.reason);
}

function matchFromStatement(match: Match, reason: string, names: string): Match {
  const method = match.method === 'group' ? 'group' : 'said';
  if (match.learners.some(({ name }) => couldBeSamePerson(names, name)))
    return { ...match, method, reason };
  return uncertainMatch({ method, reason }, match.learners, `"${names}" doesn't match their name`);
}

function agrees(owners: readonly RosterLearner[], { match, names }: Statement): boolean {
  if (!match) return owners.some(({ id, name }) => id === name || couldBeSamePerson(names, name));
  return owners.some((owner) => match.learners.some((one) => areRosterTeammates(one, owner)));
}
