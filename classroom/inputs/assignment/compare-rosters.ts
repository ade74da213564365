// Weighs the evidence that two rows of different rosters are one person. Headers can't say which
// numbers are comparable: "id" may be a student number, a platform's id or a row number, and stored
// classes don't record an identifier's column. So the rest of the class decides. Numbers count if
// they also agree for the students whom we recognize by name or address.
import { couldBeSamePerson, getNameWords } from '../common/name-words.ts';
import { listNameVariants, normalizeId } from '../common/normalize.ts';
import type { Identity } from './identity.ts';
import { isBlankValue } from './roster-cells.ts';

/** A roster row, normalized for comparison. */
export interface Profile {
  readonly identity: Identity;
  /** The index of its roster. */
  readonly roster: number;
  /** Empty if the roster has no name. */
  readonly name: string;
  readonly email: string;
  /** Logins and addresses, except those that any roster lists for several students. */
  readonly logins: readonly string[];
  readonly numbers: Readonly<Record<Column, readonly string[]>>;
}

type Column = 'id' | 'other';
type Columns = readonly [Column, Column];
type Pair = readonly [Profile, Profile];

/**
 * The reasons that a relative or an id's next holder would meet too: one identifier with a changed
 * name, a row number where a roster has no names, or a rename that only an earlier roster supports.
 * They're usually right, so we link the rows and tell the teacher.
 */
export const weakReasons = ['id with another name', 'row without a name', 'earlier name'] as const;
/** The reasons to link two rows, strongest first. */
export const linkReasons = [
  'unchanged',
  'name and id',
  'id',
  'earlier roster',
  ...weakReasons,
] as const;
export type LinkReason = (typeof linkReasons)[number];
/** Sorted lists put Wang Lei in the row that Wang Fang left, so `same row` never links them. */
type MatchReason = LinkReason | 'same row';

const columnPairs: readonly Columns[] = [
  ['id', 'id'],
  ['id', 'other'],
  ['other', 'id'],
  ['other', 'other'],
];
/** Numbers up to this, or up to the size of the class, may just count the rows. */
const maxRowNumber = 99;

/** Normalizes each roster's rows. */
export function createProfiles(rosters: readonly (readonly Identity[])[]): Profile[][] {
  const isNumber = (key: string) => /^[a-z]?\d+$/.test(key);
  const shared = new Set(
    rosters.flatMap((roster) => {
      const keys = roster.filter(({ inRoster }) => inRoster !== false).flatMap(listKeys);
      return [...Map.groupBy(keys, (key) => key).values()].flatMap((uses) => uses[1] ?? []);
    }),
  );
  return rosters.map((identities, roster) =>
    identities.map((identity) => {
      const { email } = identity;
      const keys = listKeys(identity);
      const logins = keys.filter((key) => !isNumber(key) && !shared.has(key));
      return {
        ...{ identity, roster, logins },
        name: normalizeName(identity),
        email: logins.includes(normalizeId(email)) ? normalizeId(email) : '',
        numbers: { id: keys.slice(0, 1).filter(isNumber), other: keys.slice(1).filter(isNumber) },
      };
    }),
  );
}

/** Lists a student's identifiers, id first. */
function listKeys({ id, email, logins = [] }: Identity): string[] {
  const isReal = (text: string) => (text === email ? text.includes('@') : !isBlankValue(text));
  return [...new Set([id, ...[email, ...logins].filter(isReal)].map(normalizeId))].filter(Boolean);
}

/** Compares two rosters. Methods take a row of the first, then a row of the second. */
export class RosterComparison {
  /** The pairs that may be one person. A row may be in several. */
  readonly matches: readonly { readonly pair: Pair; readonly reason: MatchReason }[];
  readonly #namesakes: readonly ReadonlyMap<string, readonly Profile[]>[];
  /** The columns whose numbers come from the same system. */
  readonly #comparable: readonly Columns[];
  readonly #isRenumbered: boolean;
  readonly #reusesIds: boolean;
  readonly #maxRowNumber: number;

  constructor(first: readonly Profile[], second: readonly Profile[]) {
    this.#namesakes = [first, second].map((rows) => Map.groupBy(rows, ({ name }) => name));
    this.#maxRowNumber = Math.max(maxRowNumber, first.length, second.length);
    const pairs = listRelatedPairs(first, second);
    const known = pairs.filter(
      ([a, b]) => intersect(a.logins, b.logins).length > 0 || this.#shareUniqueName(a, b),
    );
    this.#comparable = findComparableColumns(pairs, known);
    this.#isRenumbered = known.some(([a, b]) => a.numbers.id[0] !== b.numbers.id[0]);
    const ids = new Set(first.map(({ identity }) => identity.id));
    this.#reusesIds = known.some(
      ([
        a,
        {
          identity: { id },
        },
      ]) => id !== a.identity.id && ids.has(id),
    );
    this.matches = pairs.flatMap((pair) => {
      const reason = this.#findReason(...pair);
      return reason ? { pair, reason } : [];
    });
  }

  /** Checks whether both have a student number from the same system, and the numbers differ. */
  haveDifferentNumbers(a: Profile, b: Profile): boolean {
    const compared = this.#comparable
      .map(([x, y]) => [this.#omitRows(a.numbers[x]), this.#omitRows(b.numbers[y])] as const)
      .filter((sides) => sides.every(({ length }) => length > 0));
    return compared.some((sides) => intersect(...sides).length === 0);
  }

  #findReason(a: Profile, b: Profile): MatchReason | undefined {
    const logins = intersect(a.logins, b.logins);
    const numbers = this.#comparable.flatMap((columns) => listSharedNumbers([a, b], columns));
    const idCount = logins.length + this.#omitRows(numbers).length;
    const hasSameId = a.identity.id === b.identity.id;
    const keepsRow = numbers.length > 0 && !this.#isRenumbered;
    const isUnchanged = hasSameId && a.name === b.name && `${listIds(a)}` === `${listIds(b)}`;
    const sameRow = wasListedAs(a, b) || wasListedAs(b, a) ? 'earlier name' : 'same row';
    if (isUnchanged && idCount > 0) return 'unchanged';
    if (isUnchanged && !this.#isRenumbered) return this.#mayHaveShifted(a) ? sameRow : 'unchanged';
    const hasOtherEmail = a.email !== '' && b.email !== '' && a.email !== b.email;
    const hasOtherNumber = this.haveDifferentNumbers(a, b);
    if (haveSameName(a, b) && idCount > 0) return 'name and id';
    if (this.#shareUniqueName(a, b) && shareId(a, b) && !hasOtherNumber) {
      if (keepsRow || !hasOtherEmail) return 'name and id';
    }
    if (idCount > 1) return 'id';
    const isNameless = a.name === '' || b.name === '';
    const oneId =
      isNameless || isLongerName(a, b) || isLongerName(b, a) ? 'id' : 'id with another name';
    if (hasSameId && a.email !== '' && a.email === b.email) return oneId;
    // One identifier may be reused, swapped or a relative's, so nothing may contradict it.
    if (!hasOtherNumber && !this.#hasRival(a, b)) {
      const keepsName = isNameless || haveSameGivenName(a, b);
      // Ids such as 1001 and 1002 also count rows, if they moved from one student to another.
      const isRow = hasSameId && logins.length === 0 && !isNameless && this.#reusesIds;
      if (idCount > 0 && (keepsName || (!hasOtherEmail && haveSimilarNames(a, b))))
        return isRow ? sameRow : oneId;
      if (keepsRow && keepsName && !hasOtherEmail) {
        if (isNameless) return 'row without a name';
        return haveSameName(a, b) && !this.#mayHaveShifted(a) ? 'id' : sameRow;
      }
    }
    if (a.name === b.name && !this.#shareUniqueName(a, b)) return undefined;
    if (!wasListedAs(a, b) && !wasListedAs(b, a)) return undefined;
    return a.name === b.name || isNameless ? 'earlier roster' : 'earlier name';
  }

  /** Checks whether a namesake in the next row came or went, so either could have this number. */
  #mayHaveShifted({ name, numbers }: Profile): boolean {
    const [before = [], after = []] = this.#namesakes.map((rows) => rows.get(name));
    const isNext = (row: Profile) => Number(row.numbers.id[0]) === Number(numbers.id[0]) + 1;
    return name !== '' && before.some(isNext) !== after.some(isNext);
  }

  #shareUniqueName(a: Profile, b: Profile): boolean {
    return haveSameName(a, b) && this.#namesakes.every((rows) => rows.get(a.name)!.length === 1);
  }

  /** Checks whether the names differ, although the other roster has one of them. */
  #hasRival(a: Profile, b: Profile): boolean {
    const isListed = ({ name }: Profile) =>
      name !== '' && this.#namesakes.every((rows) => rows.has(name));
    return a.name !== b.name && (isListed(a) || isListed(b));
  }

  #omitRows(numbers: readonly string[]): string[] {
    return numbers.filter((number) => !(Number(number) <= this.#maxRowNumber));
  }
}

/** Lists the pairs of rows that have a name or an identifier in common. */
function listRelatedPairs(first: readonly Profile[], second: readonly Profile[]): Pair[] {
  const listClues = (row: Profile) => {
    const { id, former = [] } = row.identity;
    return [id, row.name, ...listIds(row), ...former.flatMap(listKeys)].filter(Boolean);
  };
  const byClue = new Map<string, Profile[]>();
  for (const row of first) {
    for (const clue of listClues(row)) byClue.getOrInsert(clue, []).push(row);
  }
  return second.flatMap((b) =>
    [...new Set(listClues(b).flatMap((clue) => byClue.get(clue) ?? []))].map((a): Pair => [a, b]),
  );
}

/** If no student is `known` by other means, the columns with the most numbers in common win. */
function findComparableColumns(pairs: readonly Pair[], known: readonly Pair[]): Columns[] {
  const countHits = (among: readonly Pair[], columns: Columns) =>
    among.filter((pair) => listSharedNumbers(pair, columns).length > 0).length;
  return columnPairs.filter((columns) => {
    const filled = known.filter(([a, b]) => a.numbers[columns[0]][0] && b.numbers[columns[1]][0]);
    if (filled.length > 0) return 2 * countHits(filled, columns) >= filled.length;
    const hits = countHits(pairs, columns);
    return hits > 0 && columnPairs.every((other) => countHits(pairs, other) <= hits);
  });
}

export function haveSameName(a: Profile, b: Profile): boolean {
  return a.name !== '' && a.name === b.name;
}

export function haveSameGivenName(a: Profile, b: Profile): boolean {
  return a.name !== '' && getGivenName(a) === getGivenName(b);
}

export function haveSimilarNames(a: Profile, b: Profile): boolean {
  return a.name !== '' && b.name !== '' && couldBeSamePerson(a.identity.name, b.identity.name);
}

/** Checks whether the first name only adds words to the second, such as a middle name. */
function isLongerName(a: Profile, b: Profile): boolean {
  const longer = getNameWords(a.identity.name);
  const shorter = new Set(getNameWords(b.identity.name));
  return shorter.size > 1 && [...shorter].every((word) => longer.includes(word));
}

/** Checks for any identifier in common, even by coincidence. */
export function shareId(a: Profile, b: Profile): boolean {
  return a.identity.id === b.identity.id || intersect(listIds(a), listIds(b)).length > 0;
}

/** Checks whether a row had the other's name and an identifier of theirs before a correction. */
function wasListedAs({ identity: { former = [] } }: Profile, other: Profile): boolean {
  return former.some(
    (row) =>
      normalizeName(row) === other.name && intersect(listKeys(row), listIds(other)).length > 0,
  );
}

function normalizeName({ id, name }: Identity): string {
  return name === id ? '' : (listNameVariants(name).sort()[0] ?? '');
}

function getGivenName({ identity: { name } }: Profile): string {
  return getNameWords(name.split(',').at(-1)!)[0] ?? name;
}

function listIds({ logins, numbers }: Profile): string[] {
  return [...logins, ...numbers.id, ...numbers.other];
}

function listSharedNumbers([a, b]: Pair, [x, y]: Columns): string[] {
  return intersect(a.numbers[x], b.numbers[y]);
}

function intersect(a: readonly string[], b: readonly string[]): string[] {
  return a.filter((key) => b.includes(key));
}
