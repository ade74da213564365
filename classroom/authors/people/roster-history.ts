import { Answers, isSameSubject } from '../../inputs/assignment/answers.ts';
import {
  formatIdentity,
  type Identity,
  type Rosters,
  toIdentity,
} from '../../inputs/assignment/identity.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import type { ClassData } from '../../store/class-data.ts';
import { People } from './link-people.ts';
import { invalidAnswerError } from './wording.ts';

/** Links a class's rosters as its last run did. */
export async function readRosterHistory({ facts }: ClassData): Promise<RosterHistory> {
  const rosters = await facts.get('rosters');
  const setup = await facts.get('set-up');
  return new RosterHistory(rosters, rosters.at(-1)!, new Answers(setup?.answers));
}

/** Returns the `--answer` subject for saying who a student was on an earlier roster. */
export function getSubject(identity: Identity): string {
  return `student ${formatIdentity(identity)}`;
}

/** A class's earlier rosters, linked to its current one. */
export class RosterHistory {
  /** Ends with the current roster. */
  readonly rosters: Rosters;
  readonly people: People;
  readonly #rowsById: readonly ReadonlyMap<string, Identity>[];

  /** Throws ClassInputError for an invalid answer. */
  constructor(earlier: Rosters, roster: readonly Identity[] | null, answers = new Answers()) {
    const current = (roster ?? []).map(toIdentity);
    const isUnchanged = JSON.stringify(current) === JSON.stringify(earlier.at(-1)?.map(toIdentity));
    this.rosters = isUnchanged ? earlier : [...earlier, current];
    this.#rowsById = this.rosters.map((rows) => new Map(rows.map((row) => [row.id, row])));
    this.people = linkWithAnswers(this.rosters, answers);
  }

  /** Returns the row with this id on one of the rosters. */
  find(roster: number, id: string): Identity | undefined {
    return this.#rowsById.at(roster)?.get(id);
  }

  /** Returns the same person's row on the current roster. */
  findCurrent(row: Identity): Identity | undefined {
    const last = this.people.rowsOf(row).at(-1)!;
    return this.find(-1, last.id) === last ? last : undefined;
  }

  /** Returns a current student's earlier rows that differ from their row now, latest first. */
  listFormer(id: string): Identity[] {
    const current = this.find(-1, id);
    const rows = current ? this.people.rowsOf(current).map(toIdentity).reverse() : [];
    return [...new Map(rows.map((row) => [JSON.stringify(row), row])).values()].slice(1);
  }

  /** Adds those rows to the current roster, so that work under an old name or id still matches. */
  addFormer(roster: readonly RosterLearner[] | null): RosterLearner[] | null {
    return roster?.map((learner) => ({ ...learner, former: this.listFormer(learner.id) })) ?? null;
  }
}

/** An answer is about the row that raised the question, or else the first that it could link. */
function linkWithAnswers(rosters: Rosters, answers: Answers): People {
  const unaided = new People(rosters);
  const laterRows = rosters.filter(({ length }) => length > 0).slice(1);
  const saved = answers.list().filter(([subject]) => /^\s*student\s/i.test(subject));
  // Looking up every subject lets a misspelled answer be told the closest ones.
  const answered = laterRows.flat().filter((row) => answers.has(getSubject(row)));
  if (saved.length === 0) return unaided;
  const rows = [...unaided.listDoubts().map(({ joined }) => joined), ...answered];
  const byRow = new Map<Identity, string>();
  for (const [subject] of saved) {
    let row = rows.find((one) => isSameSubject(getSubject(one), subject));
    // The earliest roster wins, so that a later one can't redirect a saved answer.
    for (const roster of laterRows)
      row ??= unaided.findUncertain(subject.replace(/^\s*\S+\s+/, ''), roster);
    if (row) byRow.set(row, answers.getText(subject) ?? '');
  }
  const people = new People(rosters, byRow);
  for (const [row, matches] of people.misanswered)
    throw invalidAnswerError(getSubject(row), byRow.get(row)!, matches);
  return people;
}
