import type { RosterIndex } from '../../inputs/assignment/roster-index.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { couldBeSamePerson } from '../../inputs/common/name-words.ts';
import { normalizeId } from '../../inputs/common/normalize.ts';
import type { Owner } from '../../uploads/unpacking/downloads/label.ts';
import type { MatchMethod } from './clue.ts';
import type { ClueExtractor } from './clue-extractor.ts';
import { listClues } from './list-clues.ts';

/** The result of looking up a submission's owner in the roster. */
export interface Match {
  /**
   * One student if the match is certain, otherwise the candidates. For a group, all of its members.
   */
  readonly learners: readonly RosterLearner[];
  readonly isCertain: boolean;
  /**
   * True if the match is uncertain but nothing contradicts it, so one more clue could confirm it.
   */
  readonly canBeConfirmed?: boolean;
  readonly method: MatchMethod;
  /** A human-readable description of what was compared. */
  readonly reason: string;
}

/**
 * Identifies a submission's owner from the result of `listClues`. Returns null if no one matches. A
 * number or login can match by coincidence, so the match is only certain if all clues agree.
 */
export function matchOwner(
  index: RosterIndex,
  owner: Owner,
  entries: readonly string[],
  extractor: ClueExtractor,
): Match | null {
  const [first, ...others] = listClues(index, owner, entries, extractor);
  if (!first) return guessByPlatformId(index, owner);
  let candidates = [...first.learners];
  for (const clue of others) {
    const common = candidates.filter((one) => clue.learners.has(one));
    if (common.length === 0)
      return uncertainMatch(first, [...candidates, ...clue.learners], clue.reason);
    candidates = common;
  }
  const { adjacentName = '', caveat } = first;
  if (!candidates.some(({ name }) => couldBeSamePerson(adjacentName, name)))
    return uncertainMatch(first, candidates, `"${adjacentName.trim()}" doesn't match their name`);
  if (caveat) return { ...uncertainMatch(first, candidates, caveat), canBeConfirmed: true };
  const groups = new Set(candidates.map(({ group }) => normalizeId(group).replaceAll(' ', '')));
  const isCertain = (first.method === 'group' ? groups.size : candidates.length) === 1;
  return {
    learners: candidates,
    isCertain,
    canBeConfirmed: !isCertain,
    method: first.method,
    reason: first.reason,
  };
}

/**
 * If a roster has no names, its ids may be a platform's internal ids. The teacher has to confirm
 * this, because a student number could be the same.
 */
function guessByPlatformId(index: RosterIndex, { accounts = [] }: Owner): Match | null {
  const [account] = accounts;
  const candidates = [...index.fuzzyIds.find(account?.name ?? '')].filter(
    ({ id, name }) => id === name,
  );
  if (!account || candidates.length === 0) return null;
  const { platform, name } = account;
  const reason = `"${name}" is an internal ${platform} id. If the roster uses these ids, name their column "${platform} ID"`;
  return { learners: candidates, isCertain: false, method: 'id', reason };
}

/** Creates an uncertain match for clues that don't all point to the same student. */
export function uncertainMatch(
  { method, reason }: Pick<Match, 'method' | 'reason'>,
  candidates: readonly RosterLearner[],
  caveat: string,
): Match {
  return {
    learners: [...new Set(candidates)],
    isCertain: false,
    method,
    reason: `${reason}, but ${caveat}`,
  };
}
