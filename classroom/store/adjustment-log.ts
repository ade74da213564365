import * as v from 'valibot';
import { resolveGroup } from '../../exercises/index.ts';
import { ExtensionSchema } from '../assignment/late-policy.ts';
import { UploadIdSchema } from '../times/upload-record.ts';
import type {
  Addition,
  Attribution,
  Decision,
  LineComment,
  ManualExtension,
  MarkedState,
  OverallComment,
  Override,
  TimeCorrection,
} from './adjustments.ts';
import { AddedWorkSchema } from './adjustments.ts';
import { getAuthorName } from './author.ts';
import type { Database, Row } from './database.ts';
import { parseStored } from './stored-json.ts';

/** The tables of manual adjustments. Each has the columns `learner`, `at_ms` and `author`. */
export const adjustmentTables = [
  'overrides',
  'decisions',
  'comments',
  'overall_comments',
  'marks',
  'extensions',
  'additions',
  'time_corrections',
] as const;

/**
 * The `part` column's value for a whole-exercise override that the late penalty applies to. Null
 * there means the points are final.
 */
const wholeBeforeLateness = '';

/**
 * Thrown when someone else made an adjustment first, so the write may be based on stale data.
 * Nothing was written.
 */
export class ConcurrentChangeError extends Error {
  override readonly name = 'DecidedMeanwhile';
}

/**
 * An append-only log of teachers' manual adjustments, which survives regrading and new submissions.
 * For optimistic concurrency, pass the `count()` you last saw as `since`. The write then rejects
 * with ConcurrentChangeError if there's been another adjustment.
 */
export class AdjustmentLog {
  constructor(
    private readonly database: Database,
    private readonly now: () => number,
    private readonly getAuthor: () => string | null = getAuthorName,
  ) {}

  /** Returns this log for recording something that was decided earlier. */
  attributedTo({ atMs, author = null }: Attribution): AdjustmentLog {
    return new AdjustmentLog(
      this.database,
      () => atMs,
      () => author,
    );
  }

  /** Returns the total number of adjustments. */
  count(): Promise<number> {
    return countAdjustments(this.database);
  }

  async override(input: Omit<Override, keyof Attribution>, since?: number): Promise<void> {
    const { learner, exercise, group = null, points, reason } = input;
    const part = group ?? (input.beforeLateness ? wholeBeforeLateness : null);
    await this.#write('overrides', { learner, exercise, part, points, reason }, since);
  }

  /** Returns every override ever made, oldest first. */
  async overrides(): Promise<Override[]> {
    const rows = await this.database.all(
      'select learner, exercise, part as "group", points, reason, at_ms as "atMs", author from overrides order by rowid',
    );
    return (rows as unknown as Override[]).map((row) =>
      row.group === wholeBeforeLateness
        ? { ...row, group: null, beforeLateness: true }
        : { ...row, group: row.group ? resolveGroup(row.exercise, row.group) : null },
    );
  }

  /** Returns the student id of every adjustment, by table and oldest first. */
  async listLearners(): Promise<Map<string, string[]>> {
    const ids = new Map<string, string[]>();
    for (const table of adjustmentTables) {
      const rows = await this.database.all(`select learner from ${table} order by rowid`);
      ids.set(
        table,
        rows.map(({ learner }) => learner as string),
      );
    }
    return ids;
  }

  /** Replaces the student ids in a table, in the order of `listLearners`. */
  async reassign(table: string, ids: readonly string[]): Promise<void> {
    const rows = await this.database.all(`select rowid, learner from ${table} order by rowid`);
    for (const [index, id] of ids.entries()) {
      const { rowid, learner } = rows[index]!;
      if (learner !== id)
        await this.database.run(`update ${table} set learner = ? where rowid = ?`, id, rowid);
    }
  }

  async decide(
    { learner, about, value, reason }: Omit<Decision, keyof Attribution>,
    since?: number,
  ): Promise<void> {
    await this.#write('decisions', { learner, about, value, reason }, since);
  }

  /** Repeats a choice under the attempt's new number. It keeps its author and time. */
  async renumber({ atMs, ...choice }: Decision, value: number): Promise<void> {
    await this.#write('decisions', { ...choice, value, at_ms: atMs });
  }

  /** Returns every decision ever made, oldest first. */
  async decisions(): Promise<Decision[]> {
    const rows = await this.database.all(
      'select learner, about, value, reason, at_ms as "atMs", author from decisions order by rowid',
    );
    return rows as unknown as Decision[];
  }

  async extend(
    { learner, extension, text, reason }: Omit<ManualExtension, keyof Attribution>,
    since?: number,
  ): Promise<void> {
    const row = { learner, extension: extension && JSON.stringify(extension), text, reason };
    await this.#write('extensions', row, since);
  }

  /** Returns every extension ever granted, oldest first. */
  async extensions(): Promise<ManualExtension[]> {
    const rows = await this.database.all(
      'select learner, extension, text, reason, at_ms as "atMs", author from extensions order by rowid',
    );
    return rows.map(
      (row) =>
        ({
          ...row,
          extension: parseStored(v.nullable(ExtensionSchema), row.extension, 'extensions'),
        }) as ManualExtension,
    );
  }

  async add({ learner, work, reason }: Omit<Addition, keyof Attribution>): Promise<void> {
    await this.#write('additions', { learner, upload: JSON.stringify(work), reason });
  }

  /** Returns every addition ever made, oldest first. */
  async additions(): Promise<Addition[]> {
    const rows = await this.database.all(
      'select learner, upload, reason, at_ms as "atMs", author from additions order by rowid',
    );
    return rows.map(
      ({ upload, ...row }) =>
        ({
          ...row,
          work: parseStored(v.nullable(AddedWorkSchema), upload, 'added work'),
        }) as Addition,
    );
  }

  async correctTime(input: Omit<TimeCorrection, keyof Attribution>): Promise<void> {
    const { learner, upload, submittedMs, reason } = input;
    const row = { learner, upload: JSON.stringify(upload), submitted_ms: submittedMs, reason };
    await this.#write('time_corrections', row);
  }

  /** Returns every correction ever made, oldest first. */
  async timeCorrections(): Promise<TimeCorrection[]> {
    const rows = await this.database.all(
      'select learner, upload, submitted_ms as "submittedMs", reason, at_ms as "atMs", author from time_corrections order by rowid',
    );
    return rows.map(
      (row) =>
        ({
          ...row,
          upload: parseStored(UploadIdSchema, row.upload, 'corrected times'),
        }) as TimeCorrection,
    );
  }

  async comment(
    { learner, exercise, job, line, text }: Omit<LineComment, keyof Attribution>,
    since?: number,
  ): Promise<void> {
    await this.#write('comments', { learner, exercise, job, line, text }, since);
  }

  /** Returns every line comment ever made, oldest first. */
  async comments(): Promise<LineComment[]> {
    const rows = await this.database.all(
      'select learner, exercise, job, line, text, at_ms as "atMs", author from comments order by rowid',
    );
    return rows as unknown as LineComment[];
  }

  async commentOverall({ learner, text }: OverallComment, since?: number): Promise<void> {
    await this.#write('overall_comments', { learner, text }, since);
  }

  /**
   * Returns only each student's latest overall comment, because the marking page autosaves many
   * versions.
   */
  async overallComments(): Promise<OverallComment[]> {
    const rows = await this.database.all(
      'select learner, text from overall_comments where rowid in (select max(rowid) from overall_comments group by learner)',
    );
    return rows as unknown as OverallComment[];
  }

  async mark({ learner, exercise, upload, marked }: MarkedState, since?: number): Promise<void> {
    await this.#write('marks', { learner, exercise, upload, marked: Number(marked) }, since);
  }

  /** Returns every change to the marked state, oldest first. */
  async marks(): Promise<MarkedState[]> {
    const rows = await this.database.all(
      'select learner, exercise, upload, marked from marks order by rowid',
    );
    return rows.map((row) => ({ ...row, marked: Boolean(row.marked) }) as MarkedState);
  }

  #write(table: string, columns: Row, since?: number): Promise<unknown> {
    const row = { at_ms: this.now(), author: this.getAuthor(), ...columns };
    const values = Object.values(row);
    const sql = `insert into ${table} (${Object.keys(row).join(', ')}) values (${values.map(() => '?').join(', ')})`;
    if (since === undefined) return this.database.run(sql, ...values);
    return this.database.exclusiveTransaction(async (database) => {
      if ((await countAdjustments(database)) !== since) throw new ConcurrentChangeError();
      await database.run(sql, ...values);
    });
  }
}

async function countAdjustments(database: Database): Promise<number> {
  const counts = adjustmentTables.map((table) => `(select count(*) from ${table})`);
  const row = await database.get(`select ${counts.join(' + ')} as "all"`);
  return Number(row!.all);
}
