import { formatDateTime } from '../assignment/format-date-time.ts';
import type { CourseClass } from '../class.ts';
import type { Question } from '../gradebook/questions.ts';
import { hashBytes } from '../intake/hash-tree.ts';
import { adjustmentTables, ConcurrentChangeError } from '../store/adjustment-log.ts';
import { getAuthorName } from '../store/author.ts';
import type { Row } from '../store/database.ts';
import { shareStore } from '../store/open-store.ts';
import { replayAdditions } from './additions.ts';
import { adjustmentKinds } from './adjustment-kinds.ts';
import { type ClassPair, pairClasses, translateRows } from './class-pair.ts';
import { formatStudent } from './class-snapshot.ts';
import { importCommentedFiles, placeComment } from './commented-jobs.ts';
import { type Conflict, type LogMerge, mergeLogs, type Side } from './merge-logs.ts';
import { askAboutRenamed, listCaveats, listMissingWork } from './merge-warnings.ts';
import { type Entry, readEntries } from './read-entries.ts';

/** One side of a conflict, and the code that picks it. */
interface Choice {
  readonly text: string;
  readonly code: string;
}

/** What a merge did, and what's left for the teacher. */
export interface MergeReport {
  /** Whether both folders use one class in a database, so that there's never anything to merge. */
  readonly isShared: boolean;
  readonly mergedCount: number;
  readonly authors: readonly string[];
  readonly settledCount: number;
  readonly conflicts: readonly (Conflict<Choice> & { readonly subject: string })[];
  /** Merged adjustments that deserve another look. */
  readonly warnings: readonly string[];
  readonly skipped: readonly string[];
  readonly questions: readonly Pick<Question, 'text' | 'remedy'>[];
}

interface TablePlan extends LogMerge<Entry> {
  readonly table: string;
  /** The rows to append. */
  readonly rows: readonly Row[];
  readonly skipped: readonly string[];
}

const sides: readonly Side[] = ['mine', 'theirs'];
const codeLength = 6;

/** Merges the adjustments in a colleague's copy into a class: `plan`, `apply`, then `report`. */
export class ClassMerge {
  #plans: readonly TablePlan[] = [];
  /** The number of adjustments that the plans are based on. */
  #version = 0;
  #settledCount = 0;
  /** The merged entries that count, by subject. */
  readonly #merged = new Map<string, Entry>();

  /** `keep` settles conflicts. It has the codes of single choices, and a side for all others. */
  constructor(
    private readonly course: CourseClass,
    private readonly copy: CourseClass,
    private readonly keep: readonly string[] = [],
  ) {}

  /** Works out what's new in the copy, without changing anything. Throws ClassInputError. */
  async plan(): Promise<{ readonly isEmpty: boolean; readonly needsEnrollment: boolean }> {
    const { data } = this.course.store;
    this.#version = await data.adjustments.count();
    const pair = await pairClasses(this.course, this.copy);
    const plans: TablePlan[] = [];
    for (const table of adjustmentTables) plans.push(await this.#planTable(pair, table));
    this.#plans = plans;
    const changed = plans.filter(({ rows }) => rows.length > 0);
    // A leftover baseline means that a run was interrupted, perhaps right after it added work.
    const needsEnrollment =
      changed.some(({ table }) => adjustmentKinds[table]!.needsEnrollment) ||
      (await data.facts.get('grades before')) !== undefined;
    return { isEmpty: changed.length === 0, needsEnrollment };
  }

  /** Appends the planned rows in one transaction. `takeChanges` then lists the changed grades. */
  async apply(): Promise<void> {
    const { course, copy } = this;
    const rows = this.#plans.flatMap((plan) => plan.rows);
    const jobs = await importCommentedFiles(rows, course, copy);
    const baseline = await course.gradebook();
    try {
      await course.store.data.transaction(async (data) => {
        if ((await data.adjustments.count()) !== this.#version) throw new ConcurrentChangeError();
        if ((await data.facts.get('grades before')) === undefined)
          await data.facts.set('grades before', baseline);
        await data.raw.addJobs(jobs);
        for (const plan of this.#plans) await data.raw.append(plan.table, plan.rows);
      });
    } catch (error) {
      if (!(error instanceof ConcurrentChangeError)) throw error;
      await this.plan();
      return this.apply();
    }
    for (const { added, repeated, settledCount } of this.#plans) {
      for (const entry of added) this.#merged.set(entry.subject, entry);
      for (const { subject } of repeated) this.#merged.delete(subject);
      this.#settledCount += settledCount;
    }
  }

  /** Call this last, since added work changes which code the adjustments apply to. */
  async report(): Promise<MergeReport> {
    const pair = await pairClasses(this.course, this.copy);
    const merged = [...this.#merged.values()];
    const warnings: string[] = [];
    for (const entry of merged) {
      const caveats = await listCaveats(pair, entry);
      if (caveats.length > 0) warnings.push(`${formatSubject(pair, entry)}: ${caveats.join('; ')}`);
    }
    const conflicts = this.#plans.flatMap((plan) => plan.conflicts);
    const skipped = this.#plans.flatMap((plan) => plan.skipped);
    return {
      isShared: shareStore(this.course.out, this.copy.out),
      mergedCount: merged.length,
      authors: [...new Set(merged.map(formatAuthor))],
      settledCount: this.#settledCount,
      conflicts: await Promise.all(conflicts.map((conflict) => describeConflict(pair, conflict))),
      warnings,
      questions: await askAboutRenamed(pair),
      skipped: [...new Set(skipped), ...(await listMissingWork(pair))],
    };
  }

  async #planTable(pair: ClassPair, table: string): Promise<TablePlan> {
    const myRows = await this.course.store.data.raw.list(table);
    const theirs = translateRows(pair, myRows, await this.copy.store.data.raw.list(table));
    const context = {
      rules: this.course.rules(),
      uploads: pair.mine.uploads,
      placeComment: (row: Row) => placeComment(row, pair.mine, this.copy),
    };
    const merge = mergeLogs(
      await readEntries(table, myRows, context),
      await readEntries(table, theirs.rows, context),
      (conflict) =>
        sides.find((side) => this.keep.includes(getCode(conflict, side))) ??
        sides.find((side) => this.keep.includes(side)),
    );
    const attribution = { at_ms: Date.now(), author: getAuthorName() };
    const entries = [
      ...merge.added,
      ...merge.repeated.map((entry) => ({ ...entry, row: { ...entry.row, ...attribution } })),
    ];
    const rows =
      table === 'additions' ? replayAdditions(myRows, entries) : entries.map(({ row }) => row);
    return { ...merge, table, rows, skipped: theirs.skipped };
  }
}

/**
 * A code stops working if the other side's value changes, so that it never discards a value that
 * the teacher hasn't seen.
 */
function getCode({ mine, theirs }: Conflict<Entry>, side: Side): string {
  return hashBytes(side + (side === 'mine' ? theirs : mine).id).slice(0, codeLength);
}

async function describeConflict(
  pair: ClassPair,
  conflict: Conflict<Entry>,
): Promise<MergeReport['conflicts'][number]> {
  const describe = (side: Side, caveats: readonly string[] = []): Choice => {
    const entry = conflict[side];
    const when = formatDateTime(entry.row.at_ms as number, pair.mine.course.rules());
    const text = `${entry.text ?? 'removed'} (${formatAuthor(entry)}, ${when})`;
    return { text: [text, ...caveats].join('; '), code: getCode(conflict, side) };
  };
  return {
    subject: formatSubject(pair, conflict.mine),
    mine: describe('mine'),
    theirs: describe('theirs', await listCaveats(pair, conflict.theirs)),
  };
}

function formatSubject({ mine }: ClassPair, { row, label }: Entry): string {
  return `${formatStudent(mine, row.learner as string)}, ${label}`;
}

function formatAuthor({ row }: Entry): string {
  return (row.author as string | null) ?? 'name not recorded';
}
