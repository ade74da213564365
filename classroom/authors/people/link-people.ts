import {
  createProfiles,
  haveSameGivenName,
  haveSameName,
  haveSimilarNames,
  type LinkReason,
  linkReasons,
  type Profile,
  RosterComparison,
  shareId,
  weakReasons,
} from '../../inputs/assignment/compare-rosters.ts';
import { formatIdentity, type Identity } from '../../inputs/assignment/identity.ts';
import { normalizeId } from '../../inputs/common/normalize.ts';
import { ambiguousLearnerError, listMatchingLearners } from '../matching/resolve-learner.ts';

/** The answer that a student is on no earlier roster. Any other answer names who they were. */
export const newStudent = 'new';

/** A student who joined, but may be one of those who left. */
export interface Doubt {
  readonly joined: Identity;
  /** The likeliest first. */
  readonly candidates: readonly Identity[];
  /** The candidate with the same name, if there's exactly one. */
  readonly namesake: Identity | undefined;
}

/** Two rows that count as one person, on evidence that the teacher should check. */
export interface WeakLink {
  readonly earlier: Identity;
  readonly later: Identity;
  readonly reason: LinkReason;
}

/** One person's rows, earliest first, with at most one from each roster. */
type Person = readonly Profile[];

/**
 * Works out who is who in a series of rosters: the weeks of a term, or the versions of one week's
 * roster. The teacher's answers come first, then the evidence from strongest to weakest. Links are
 * transitive, but two rows of one roster are never the same person.
 */
export class People {
  /** The rows whose answer doesn't name one student that they could be, with any that it fits. */
  readonly misanswered = new Map<Identity, readonly Identity[]>();
  /** The earlier row that each valid answer names. */
  readonly answered = new Map<Identity, Identity>();
  readonly weakLinks: WeakLink[] = [];
  readonly #rosters: readonly (readonly Profile[])[];
  readonly #people = new Map<Identity, Person>();
  readonly #comparisons = new Map<string, RosterComparison>();

  constructor(
    rosters: readonly (readonly Identity[])[],
    private readonly answers: ReadonlyMap<Identity, string> = new Map(),
  ) {
    this.#rosters = createProfiles(rosters);
    const rows = this.#rosters.flat();
    for (const row of rows) this.#people.set(row.identity, [row]);
    for (const row of rows) this.#applyAnswer(row);
    for (const strength of linkReasons.keys()) {
      for (let gap = 1; gap < rosters.length; gap++) {
        for (let later = gap; later < rosters.length; later++)
          this.#link(later - gap, later, strength);
      }
    }
  }

  /** Lists each person's rows, in order of first appearance. */
  list(): Identity[][] {
    return [...new Set(this.#people.values())].map(([first]) => this.rowsOf(first!.identity));
  }

  /** Returns all rows of the person in this row, earliest first. */
  rowsOf(row: Identity): Identity[] {
    return this.#people.get(row)!.map(({ identity }) => identity);
  }

  /** Lists the cases that only the teacher can decide. */
  listDoubts(): Doubt[] {
    const people = [...new Set(this.#people.values())].filter(
      ({ length }) => length < this.#rosters.length,
    );
    return people.flatMap((person) => {
      const joined = person[0]!;
      const left = people
        .filter((other) => other[0]!.roster < joined.roster && this.#canMerge(other, person))
        .map((other) => other.findLast(({ roster }) => roster < joined.roster)!);
      const namesakes = left.filter((row) => haveSameName(row, joined));
      const candidates = new Set([
        ...namesakes,
        ...left.filter((row) => shareId(row, joined)),
        ...(namesakes.length > 0 ? [] : this.#listPossiblyRenamed(left, joined)),
      ]);
      if (candidates.size === 0) return [];
      return {
        joined: joined.identity,
        candidates: [...candidates].map(({ identity }) => identity),
        namesake: namesakes.length === 1 ? namesakes[0]!.identity : undefined,
      };
    });
  }

  /**
   * Finds the student that a teacher names, among those on a roster whom we asked or told them
   * about. Throws ClassInputError if there are several.
   */
  findUncertain(query: string, roster: readonly Identity[]): Identity | undefined {
    const rows = new Set([
      ...this.listDoubts().map(({ joined }) => joined),
      ...this.weakLinks.map(({ later }) => later),
    ]);
    const matches = listMatchingLearners(
      roster.filter((row) => rows.has(row)),
      (row) => row,
      query,
    );
    if (matches.length > 1) throw ambiguousLearnerError(matches, query);
    return matches[0];
  }

  /** A name, login and address can all change at once, but the student number then stays. */
  #listPossiblyRenamed(left: readonly Profile[], joined: Profile): Profile[] {
    const enrolled = left.filter((row) => isEnrolled(row) && isEnrolled(joined));
    return [
      ...enrolled.filter((row) => haveSimilarNames(row, joined) || haveSameGivenName(row, joined)),
      ...enrolled.filter(
        (row) => !this.#compare(row.roster, joined.roster).haveDifferentNumbers(row, joined),
      ),
    ];
  }

  #applyAnswer(row: Profile): void {
    const answer = this.answers.get(row.identity);
    if (answer === undefined || answer === newStudent) return;
    const candidates = this.#listNamed(answer, row);
    const named = candidates.length === 1 ? candidates[0] : undefined;
    const isNamed = (other: Profile) => named !== undefined && getLabel(other) === getLabel(named);
    // Namesakes can trade row numbers. Anyone else who is still listed is a different person.
    const isStillListed = this.#rosters[row.roster]!.some(
      (other) => other !== row && isEnrolled(other) && !haveSameName(other, row) && isNamed(other),
    );
    if (named && !isStillListed && this.#merge(named, row))
      this.answered.set(row.identity, named.identity);
    else
      this.misanswered.set(
        row.identity,
        candidates.map(({ identity }) => identity),
      );
  }

  /** Lists the earlier students that an answer could name, each by their latest row. */
  #listNamed(answer: string, row: Profile): Profile[] {
    const earlier = this.#rosters.slice(0, row.roster).flat();
    const exact = earlier.findLast((other) => getLabel(other) === normalizeId(answer));
    if (exact) return [exact];
    const others = this.#rosters[row.roster]!.filter(
      (other) => isEnrolled(other) && !haveSameName(other, row),
    );
    const matches = listMatchingLearners(earlier, ({ identity }) => identity, answer).filter(
      (match) => !others.some((other) => haveSameName(other, match)),
    );
    return [...new Map(matches.map((match) => [getLabel(match), match])).values()];
  }

  /** Links the rows of two rosters that match only each other, with at least this strength. */
  #link(earlier: number, later: number, strength: number): void {
    const hasUnlinked = (from: number, to: number) =>
      this.#rosters[from]!.some((row) => this.#personOf(row).every(({ roster }) => roster !== to));
    if (!hasUnlinked(earlier, later) || !hasUnlinked(later, earlier)) return;
    const matches = this.#compare(earlier, later)
      .matches.filter(
        ({ reason }) => reason !== 'same row' && linkReasons.indexOf(reason) <= strength,
      )
      .filter(({ pair: [a, b] }) => this.#canMerge(this.#personOf(a), this.#personOf(b)));
    const uses = Map.groupBy(
      matches.flatMap(({ pair }) => pair),
      (row) => row,
    );
    for (const { pair, reason } of matches) {
      if (pair.some((row) => uses.get(row)!.length > 1) || !this.#merge(...pair)) continue;
      const weak = weakReasons.find((one) => one === reason);
      if (weak)
        this.weakLinks.push({ earlier: pair[0].identity, later: pair[1].identity, reason: weak });
    }
  }

  #merge(a: Profile, b: Profile): boolean {
    if (!this.#canMerge(this.#personOf(a), this.#personOf(b))) return false;
    const merged = [...this.#personOf(a), ...this.#personOf(b)].sort((x, y) => x.roster - y.roster);
    for (const { identity } of merged) this.#people.set(identity, merged);
    return true;
  }

  #canMerge(a: Person, b: Person): boolean {
    if (a.some((row) => b.some(({ roster }) => roster === row.roster))) return false;
    const [joined] = a[0]!.roster > b[0]!.roster ? a : b;
    return this.answers.get(joined!.identity) !== newStudent;
  }

  #personOf({ identity }: Profile): Person {
    return this.#people.get(identity)!;
  }

  #compare(earlier: number, later: number): RosterComparison {
    const key = `${earlier} ${later}`;
    const comparison =
      this.#comparisons.get(key) ??
      new RosterComparison(this.#rosters[earlier]!, this.#rosters[later]!);
    this.#comparisons.set(key, comparison);
    return comparison;
  }
}

function isEnrolled({ identity }: Profile): boolean {
  return identity.inRoster !== false;
}

function getLabel({ identity }: Profile): string {
  return normalizeId(formatIdentity(identity));
}
