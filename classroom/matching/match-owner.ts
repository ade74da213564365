import type { RosterLearner } from '../assignment/roster-learner.ts';
import type { Owner } from '../intake/downloads/label.ts';
import type { Clue, Way } from './clue.ts';
import { listClues } from './list-clues.ts';
import type { RosterIndex } from './roster-index.ts';
import { canBeOnePerson } from './shared-name.ts';
import type { TextReader } from './text-reader.ts';

/** Who an owner is by the roster. */
export interface Match {
  /** One when it is clear, several when it is not. All members where it names a group. */
  readonly learners: readonly RosterLearner[];
  readonly clear: boolean;
  /** Not clear, but nothing contradicts: one more clue can settle it. */
  readonly open?: boolean;
  readonly way: Way;
  /** What was compared: a text for people. */
  readonly why: string;
}

/**
 * Finds who handed something in, as `listClues` does; null where nobody fits. All clues must agree, because a number or a login can be right by
 * accident. Where two contradict each other, the match is not clear.
 */
export function matchOwner(
  index: RosterIndex,
  owner: Owner,
  entries: readonly string[],
  reader: TextReader,
): Match | null {
  const [first, ...others] = listClues(index, owner, entries, reader);
  if (!first) return guessByNumber(index, owner);
  let { people } = first;
  for (const clue of others) {
    const common = new Set([...people].filter((one) => clue.people.has(one)));
    if (common.size === 0) return doubt(first, [...people, ...clue.people], clue.why);
    people = common;
  }
  if (![...people].some(({ name }) => canBeOnePerson(first.beside, name)))
    return doubt(first, [...people], `"${first.beside.trim()}" doesn't match their name`);
  if (first.but) return { ...doubt(first, [...people], first.but), open: true };
  const clear = people.size === 1 || first.way === 'group';
  return { learners: [...people], clear, open: !clear, way: first.way, why: first.why };
}

/** Where a roster has no names, its ids can be a platform's own. That must be said, because a student number can be the same. */
function guessByNumber(index: RosterIndex, { accounts = [] }: Owner): Match | null {
  const [account] = accounts;
  const alike = [...index.likeIds.find(account?.name ?? '')].filter(({ id, name }) => id === name);
  if (!account || alike.length === 0) return null;
  const { platform, name } = account;
  const why = `"${name}" is an internal ${platform} id. If the roster uses these ids, name their column "${platform} ID"`;
  return { learners: alike, clear: false, way: 'id', why };
}

/** The learners whom the clues fit, when not all clues fit the same. */
function doubt({ way, why }: Clue, people: readonly RosterLearner[], but: string): Match {
  return { learners: [...new Set(people)], clear: false, way, why: `${why}, but ${but}` };
}
