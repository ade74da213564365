import type { RosterLearner } from '../assignment/roster-learner.ts';
import type { Match } from './match-owner.ts';
import { canBeOnePerson } from './shared-name.ts';

/** What is said of an entry besides its name: by the hand-in itself, or by a list in the download. */
export interface Statement {
  /** Who says what: a text for people. */
  readonly why: string;
  /** Whom it means; null where the roster knows nobody of it. */
  readonly match: Match | null;
  /** Its words that can be a person's name. */
  readonly names: string;
}

/** What the name of an entry tells. */
export interface EntryFacts {
  /** Its words that can be a person's name. */
  readonly names: string;
  /** Everybody who handed it in, where several did so together. */
  readonly partners: readonly RosterLearner[];
}

/** A match after one more statement, which must agree with it. Only the teacher's word in the roster stands above that. */
export function weighStatement(
  match: Match | null,
  said: Statement,
  entry: EntryFacts,
): Match | null {
  if (match?.method === 'entry' || match?.method === 'like-entry') return match;
  if (!match) return said.match && takeStatement(said.match, said.why, entry.names);
  const meant = said.match?.learners ?? [];
  const common = match.learners.filter((one) => meant.includes(one));
  const reason = `${match.reason}, and ${said.why}`;
  if (match.canBeConfirmed && said.match?.isCertain && common.length === 1)
    return { learners: common, isCertain: true, method: match.method, reason };
  if (agrees([...match.learners, ...entry.partners], said)) return match;
  const learners = [...new Set([...match.learners, ...meant])];
  return {
    learners,
    isCertain: false,
    method: match.method,
    reason: `${match.reason}, but ${said.why}`,
  };
}

function takeStatement(match: Match, reason: string, names: string): Match {
  const method = match.method === 'group' ? 'group' : 'said';
  if (match.learners.some(({ name }) => canBeOnePerson(names, name)))
    return { ...match, method, reason };
  const but = `"${names}" doesn't match their name`;
  return { learners: match.learners, isCertain: false, method, reason: `${reason}, but ${but}` };
}

function agrees(owners: readonly RosterLearner[], { match, names }: Statement): boolean {
  if (!match) return owners.some(({ id, name }) => id === name || canBeOnePerson(names, name));
  return owners.some((owner) =>
    match.learners.some((one) => one === owner || (one.group !== '' && one.group === owner.group)),
  );
}
