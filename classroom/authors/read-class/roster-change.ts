import { type Answers, formatAnswerInstructions } from '../../inputs/assignment/answers.ts';
import {
  formatIdentity,
  type Identity,
  type Owner,
  type Rosters,
} from '../../inputs/assignment/identity.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { ClassData } from '../../store/class-data.ts';
import type { Question } from '../../store/questions.ts';
import type { KnownUploads, LearnerSubmissions } from '../attempts/class-submissions.ts';
import { findOwner } from '../people/find-owner.ts';
import type { WeakLink } from '../people/link-people.ts';
import { getSubject, RosterHistory } from '../people/roster-history.ts';
import { describeDoubt, describeWeakLinks, listChoices } from '../people/wording.ts';
import type { Findings } from './findings.ts';
import { askAboutLateJoiners } from './late-joiners.ts';

/** Who each adjustment was made for, by table and position. Rows never leave the log. */
type Owners = Readonly<Record<string, readonly Owner[]>>;

/** Who a class's students and adjustments were as of its last run. */
export interface StoredPeople {
  readonly rosters: Rosters;
  readonly previous: ReadonlyMap<string, Owner>;
  readonly owners: Owners;
  /** The student id of each adjustment, by table. */
  readonly adjustedIds: ReadonlyMap<string, readonly string[]>;
}

export async function readStoredPeople(data: ClassData): Promise<StoredPeople> {
  const rosters = await data.facts.get('rosters');
  const entries = new Map(await data.facts.get('entries'));
  const previous = new Map<string, Owner>();
  for (const { id, name } of await data.learners())
    previous.set(id, { id, name, roster: rosters.length - 1, entries: entries.get(id) ?? [] });
  const owners = await data.facts.get('owners');
  return { rosters, previous, owners, adjustedIds: await data.adjustments.listLearners() };
}

/**
 * Carries what a class has stored over to this run's roster. Each adjustment remembers who it was
 * made for, and every run derives its student id from that. Restoring a roster or changing an
 * answer therefore moves exactly the same adjustments back.
 */
export class RosterChange {
  #learners: readonly LearnerSubmissions[] = [];
  readonly #ids = new Map<string, string | undefined>();
  readonly #stored: StoredPeople;
  readonly history: RosterHistory;

  /** `stored` is undefined for a new class. Throws ClassInputError for an invalid answer. */
  constructor(
    stored: StoredPeople | undefined,
    roster: readonly Identity[] | null,
    private readonly answers?: Answers,
  ) {
    this.#stored = stored ?? {
      rosters: [],
      previous: new Map(),
      owners: {},
      adjustedIds: new Map(),
    };
    this.history = new RosterHistory(this.#stored.rosters, roster, answers);
  }

  /** Supplies this run's students. Until then, only those on the roster can be followed. */
  setLearners(learners: readonly LearnerSubmissions[]): void {
    this.#learners = learners;
    this.#ids.clear();
  }

  /** Translates an id from the last run to this one. Someone who had left by then keeps theirs. */
  getCurrentId(previousId: string): string {
    const owner = this.#stored.previous.get(previousId);
    return owner ? this.#getId(owner) : previousId;
  }

  /** Returns whether a student was on an earlier roster, and is no longer in the class. */
  hasLeft(previousId: string): boolean {
    const wasListed = this.history.rosters.some((_, index) => this.history.find(index, previousId));
    return wasListed && !this.#find(this.#getPrevious(previousId));
  }

  /** Gives a student's stored uploads this run's id. */
  followUploads(uploads: KnownUploads): KnownUploads {
    const owner = uploads.owner ?? this.#getPrevious(uploads.id);
    return { ...uploads, owner, id: this.#getId(owner) };
  }

  /** Takes all rows of an adjustment table, oldest first, and gives them this run's student ids. */
  follow<T extends { readonly learner: string }>(table: string, rows: readonly T[]): T[] {
    const owners = this.#listOwners(
      table,
      rows.map(({ learner }) => learner),
    );
    return rows.map((row, index) => ({ ...row, learner: this.#getId(owners[index]!) }));
  }

  /**
   * Reports the adjustments that moved or lost their student, and asks about unclear links.
   * `withWork` are those who have earlier uploads that no one has now.
   */
  addFindings(
    findings: Findings,
    exercises: readonly string[],
    withWork: readonly Owner[],
  ): Findings {
    const moved = new Set<string>();
    const unused = new Set<string>();
    const adjusted = new Set<Identity>();
    for (const [table, ids] of this.#stored.adjustedIds) {
      for (const [index, owner] of this.#listOwners(table, ids).entries()) {
        if (owner.id === '') continue;
        const id = this.#find(owner);
        const row = this.history.find(owner.roster, owner.id);
        if (row) adjusted.add(row);
        if (id === undefined) unused.add(formatIdentity(owner));
        else if (id !== ids[index]) moved.add(`${formatIdentity(owner)} is now ${id}`);
      }
    }
    const leftWork = withWork.filter((owner) => this.#hasLeft(owner));
    for (const { roster, id } of leftWork) adjusted.add(this.history.find(roster, id)!);
    const notes = [
      ...describeWeakLinks(this.#listUnreportedLinks(), getSubject),
      leftWork.length > 0 &&
        `The earlier work of these students doesn't count while they aren't on the roster: ${formatNameList(leftWork.map(formatIdentity))}.`,
      moved.size > 0 && `Your adjustments followed these students: ${formatNameList([...moved])}.`,
      unused.size > 0 &&
        `Your adjustments for these students don't count while they aren't in the class: ${[...unused].join(', ')}. If one is listed under another name and id, see "Roster changes" in docs/term.md.`,
    ].filter((note) => note !== false);
    const doubts = this.#listQuestions(adjusted, exercises);
    const known = this.#learners.filter(
      ({ person }) => !doubts.some(({ learners }) => learners.includes(person.id)),
    );
    const questions = [
      ...doubts,
      ...askAboutLateJoiners(known, this.history, exercises, this.answers),
      ...findings.questions,
    ];
    return { ...findings, questions, notes: [...findings.notes, ...notes] };
  }

  /** Stores the roster and moves everything that's stored by student id, in one transaction. */
  save(classData: ClassData): Promise<void> {
    return classData.transaction(async (data) => {
      const owners: Record<string, Owner[]> = {};
      // Read the log again, because someone may be marking during this run.
      for (const [table, ids] of await data.adjustments.listLearners()) {
        owners[table] = this.#listOwners(table, ids);
        await data.adjustments.reassign(
          table,
          owners[table].map((owner) => this.#getId(owner)),
        );
      }
      await data.facts.set('owners', owners);
      await data.facts.set('rosters', this.history.rosters);
      await data.facts.set('rosters version', 2);
      await this.#updateBaseline(data);
      await this.#updateQuestions(data);
    });
  }

  /** Lists this run's weak links, and the renames that the teacher hasn't been told about. */
  #listUnreportedLinks(): WeakLink[] {
    const newRows = this.history.rosters[this.#stored.rosters.length] ?? [];
    return this.history.people.weakLinks.filter(
      ({ later, reason }) => reason === 'earlier name' || newRows.includes(later),
    );
  }

  /** Only asks if the answer matters: there are adjustments or work to inherit. */
  #listQuestions(adjusted: ReadonlySet<Identity>, exercises: readonly string[]): Question[] {
    const { history } = this;
    const hasUnmatched = this.#learners.some(({ inRoster }) => !inRoster);
    if (adjusted.size === 0 && !hasUnmatched) return [];
    const mayInherit = (heir: Identity, gone: Identity) => {
      const id = history.findCurrent(heir)?.id;
      if (id === undefined) return [];
      const lacksWork = ({ person, attempts }: LearnerSubmissions) =>
        person.id === id && attempts.length === 0;
      const hasAdjustments = history.people.rowsOf(gone).some((row) => adjusted.has(row));
      return hasAdjustments || (hasUnmatched && this.#learners.some(lacksWork)) ? [id] : [];
    };
    return history.people.listDoubts().flatMap((doubt): Question[] => {
      const { joined, candidates } = doubt;
      const heirs = candidates.flatMap((left) => [
        ...mayInherit(joined, left),
        ...mayInherit(left, joined),
      ]);
      if (heirs.length === 0) return [];
      const subject = getSubject(joined);
      const text = `${describeDoubt(doubt, 'the roster')} If so, their work and your adjustments carry over.`;
      const remedy = formatAnswerInstructions(subject, listChoices(doubt));
      return [{ about: 'person', subject, learners: [...new Set(heirs)], exercises, text, remedy }];
    });
  }

  /** Makes the list of changed grades compare each person with themselves. */
  async #updateBaseline(data: ClassData): Promise<void> {
    if ([...this.#stored.previous.keys()].every((id) => this.getCurrentId(id) === id)) return;
    const before = await data.facts.get('grades before');
    if (!before) return;
    const rows = before.rows.map((row) => {
      const id = this.getCurrentId(row.learner.id);
      // An unmatched entry may have gone to a student who already had a row of their own.
      const isAbsorbed = !row.learner.inRoster && this.#stored.previous.has(id);
      return isAbsorbed ? row : { ...row, learner: { ...row.learner, id } };
    });
    await data.facts.set('grades before', { ...before, rows });
  }

  /** Questions are recognized by their students, so a new id would reopen an answered one. */
  async #updateQuestions(data: ClassData): Promise<void> {
    const before = await data.facts.get('questions');
    const questions = before?.map((question) => ({
      ...question,
      learners: question.learners.map((id) => this.getCurrentId(id)),
    }));
    if (questions) await data.facts.set('questions', questions);
  }

  /** Adjustments without a recorded owner were made since the last run. */
  #listOwners(table: string, ids: readonly string[]): Owner[] {
    return ids.map((id, index) => this.#stored.owners[table]?.[index] ?? this.#getPrevious(id));
  }

  #hasLeft(owner: Owner): boolean {
    return this.history.find(owner.roster, owner.id) !== undefined && !this.#find(owner);
  }

  #getPrevious(id: string): Owner {
    return (
      this.#stored.previous.get(id) ?? {
        id,
        name: id,
        roster: this.#stored.rosters.length - 1,
        entries: [],
      }
    );
  }

  /** Someone who left keeps their id, unless another student now has it. A team's change has none. */
  #getId(owner: Owner): string {
    const { id, roster } = owner;
    if (id === '') return id;
    const isTaken = () =>
      (this.history.find(roster, id) && this.history.find(-1, id)) ||
      this.#learners.some(({ person }) => person.id === id);
    return this.#find(owner) ?? (isTaken() ? `${id} (left)` : id);
  }

  #find(owner: Owner): string | undefined {
    const key = JSON.stringify(owner);
    if (!this.#ids.has(key)) this.#ids.set(key, findOwner(owner, this.history, this.#learners));
    return this.#ids.get(key);
  }
}
