import type { RosterLearner } from '../assignment/roster-learner.ts';
import { idOfOwner, keyOfOwner, type Owner } from '../intake/downloads/label.ts';
import type { HandIn } from '../intake/hand-in.ts';
import { nameSome } from '../pages/name-some.ts';
import { matchMethods } from './clue.ts';
import { findMentions, splitWords } from './find-mentions.ts';
import { type Claim, listClaims } from './list-claims.ts';
import { findNearNames } from './near-names.ts';
import { RosterIndex } from './roster-index.ts';

/** A learner and what they handed in. */
export interface Seat {
  readonly person: RosterLearner;
  readonly inRoster: boolean;
  readonly handIns: readonly HandIn[];
  /** Those that name the learner or their group, and not only another member. */
  readonly own?: readonly HandIn[];
  /** How each of these was recognised, a line for people. */
  readonly why: readonly string[];
  /** Entries that could be theirs, each with the reason for the doubt. */
  readonly perhaps: readonly string[];
  /** The folder that their entry is in, if it is unclear whether that folder is a team. */
  readonly possibleTeam?: string;
}

/**
 * Gives everybody what they handed in: the roster's learners in its order, then those whom it does not know. Members of a group
 * share what each of them handed in. What could be two learners' is given to neither.
 */
export function seatLearners(
  handIns: readonly HandIn[],
  roster: readonly RosterLearner[] | null,
  title = '',
): Seat[] {
  const index = new RosterIndex(roster ?? []);
  const claims = listClaims(index, handIns, title);
  const own = new Map(index.learners.map((person) => [person, ownClaims(person, claims)]));
  const given = new Set([...own.values()].flat());
  const left = claims.filter((claim) => !given.has(claim));
  const without = index.learners.filter((person) => shared(person, own).length === 0);
  const isOnlyEntry = handIns.filter((one) => !one.isDocument).length === 1 && without.length > 1;
  const doubts = left.map(
    (claim) => doubtOfCollection(claim, index, without, isOnlyEntry) ?? doubtOf(claim, without),
  );
  const seats = index.learners.map((person): Seat => {
    const mine = shared(person, own);
    return {
      person,
      inRoster: true,
      handIns: [...new Set(mine.map(({ submission }) => submission))],
      own: own.get(person)!.map(({ submission }) => submission),
      why: [
        ...new Set(mine.map(({ submission, match }) => `${submission.names[0]}: ${match!.reason}`)),
      ],
      perhaps:
        mine.length > 0
          ? []
          : doubts.filter(({ learners }) => learners.includes(person)).map(({ text }) => text),
    };
  });
  return [...seats, ...seatStrangers(left, doubts, roster)];
}

/** What is a learner's for sure: the surest way decides, and by a less sure one than an id only one owner can be right. */
function ownClaims(person: RosterLearner, claims: readonly Claim[]): Claim[] {
  const mine = claims.filter(({ match }) => match?.isCertain && match.learners.includes(person));
  const ofGroup = mine.filter(({ match }) => match!.method === 'group');
  const others = mine.filter(({ match }) => match!.method !== 'group');
  // A document never competes with the learner's work.
  const documents = others.filter(({ submission }) => submission.isDocument);
  const personal = others.filter(({ submission }) => !submission.isDocument);
  const surest = matchMethods.find((way) => personal.some(({ match }) => match!.method === way));
  const best = personal.filter(({ match }) => match!.method === surest);
  const isSure = surest === 'entry' || surest === 'id' || surest === 'inner-id' || best.length <= 1;
  return isSure ? [...ofGroup, ...best, ...documents] : ofGroup;
}

function shared(person: RosterLearner, own: ReadonlyMap<RosterLearner, Claim[]>): Claim[] {
  if (!person.group) return own.get(person)!;
  return [...own].flatMap(([other, claims]) => (other.group === person.group ? claims : []));
}

interface Doubt {
  /** Whose it could be. */
  readonly learners: readonly RosterLearner[];
  readonly text: string;
}

/** An unmatched entry may hold the work of many learners, who must not get a zero because of it. */
function doubtOfCollection(
  { submission: { names, files, isDocument }, match }: Claim,
  index: RosterIndex,
  without: readonly RosterLearner[],
  isOnlyEntry: boolean,
): Doubt | undefined {
  if (match || isDocument || !files || files.length === 1 || without.length === 0) return undefined;
  const mentions = files.flatMap((path) => findMentions(index, splitWords(path)));
  const named = new Set(mentions.flatMap(({ learners }) => [...learners]));
  const learners = without.filter((one) => isOnlyEntry || (named.size > 1 && named.has(one)));
  if (learners.length === 0) return undefined;
  const people = nameSome(learners.map(({ name }) => name));
  const text = `${names[0]} may contain several students' work (${people}). If so, move their entries out of it, or run the command on that folder or archive`;
  return { learners, text };
}

/** Why an entry was given to nobody. `without` are the learners who have nothing. */
function doubtOf({ submission, owner, match }: Claim, without: readonly RosterLearner[]): Doubt {
  const [entry] = submission.names;
  const near = match?.isCertain ? [] : findNearNames(owner, without);
  const learners = [...new Set([...(match?.learners ?? []), ...near])];
  const people = learners.map(({ name, id }) => (name === id ? id : `${name} (${id})`));
  if (!match)
    return {
      learners,
      text: `${entry} could be from ${people.join(' or ')}: the names are very similar`,
    };
  if (!match.isCertain)
    return { learners, text: `${entry} could be from ${people.join(' or ')}: ${match.reason}` };
  return without.some((person) => learners.includes(person))
    ? {
        learners,
        text: `${entry} is one of several that match ${people.join(', ')}: ${match.reason}`,
      }
    : { learners, text: `${entry} also matches ${people.join(', ')}, who has a better match` };
}

/** A row of their own for those whom the roster does not know. Equal ids are one person; an id of the roster's is never taken. */
function seatStrangers(
  left: readonly Claim[],
  doubts: readonly Doubt[],
  roster: readonly RosterLearner[] | null,
): Seat[] {
  const taken = new Set(roster?.map(({ id }) => id));
  const seats = new Map<string, Seat>();
  left.forEach(({ submission, owner }, index) => {
    const key = keyOfOwner(owner);
    const known = seats.get(key);
    const plain = idOfOwner(owner);
    const id = known?.person.id ?? (taken.has(plain) ? `${plain} (${submission.names[0]})` : plain);
    taken.add(id);
    const { text, learners } = doubts[index]!;
    seats.set(key, {
      person: strangerOf(id, owner, submission),
      inRoster: false,
      handIns: [...(known?.handIns ?? []), submission],
      why: [],
      perhaps: learners.length > 0 ? [...(known?.perhaps ?? []), text] : (known?.perhaps ?? []),
    });
  });
  return [...seats.values()];
}

function strangerOf(id: string, { ids, name }: Owner, { signatures = [] }: HandIn): RosterLearner {
  const nothing = { group: '', extension: null, submittedMs: null };
  const email = ids.find((one) => one.includes('@')) ?? '';
  const signed = name === id && signatures.length === 1 ? signatures[0] : undefined;
  return { id, name: signed ?? (name || id), entry: id, email, ...nothing };
}
