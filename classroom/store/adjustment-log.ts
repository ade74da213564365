import { parseAdjustmentRow, toAdjustmentRow } from './adjustment-rows.ts';
import type {
  Adjustment,
  AdjustmentsByTable,
  AdjustmentTable,
  Attribution,
  Override,
  TeamTable,
} from './adjustments.ts';
import { getAuthorName } from './author.ts';
import { type Database, insertRows } from './database.ts';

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

/** An adjustment whose author and time can be left out. */
export type NewAdjustment<Table extends AdjustmentTable> = Omit<
  AdjustmentsByTable[Table],
  keyof Attribution
> &
  Partial<Attribution>;

/**
 * Thrown when someone else made an adjustment first, so the write may be based on stale data.
 * Nothing was written.
 */
export class ConcurrentChangeError extends Error {
  override readonly name = 'DecidedMeanwhile';
}

/** A log of teachers' manual adjustments, which survives regrading and new submissions. */
export class AdjustmentLog {
  constructor(
    private readonly database: Database,
    private readonly now: () => number,
  ) {}

  /** Returns the total number of adjustments. */
  async count(): Promise<number> {
    const counts = adjustmentTables.map((table) => `(select count(*) from ${table})`);
    const row = await this.database.get(`select ${counts.join(' + ')} as "all"`);
    return Number(row!.all);
  }

  /**
   * Records an adjustment, by default as made now by the current user. For optimistic concurrency,
   * pass the `count()` you last saw as `since`. The write then rejects with ConcurrentChangeError if
   * there's been another adjustment. Pass a list to record several as one change.
   */
  async append<Table extends AdjustmentTable>(
    table: Table,
    fields: NewAdjustment<Table> | NewAdjustment<Table>[],
    since?: number,
  ): Promise<void> {
    const defaults = { table, atMs: this.now(), author: getAuthorName() };
    const list = Array.isArray(fields) ? fields : [fields];
    const adjustments = list.map((one) => ({ ...defaults, ...one })) as never;
    if (since === undefined) return this.appendAll(adjustments);
    await this.database.exclusiveTransaction(async (database) => {
      const log = new AdjustmentLog(database, this.now);
      if ((await log.count()) !== since) throw new ConcurrentChangeError();
      await log.appendAll(adjustments);
    });
  }

  /** Records adjustments with their own authors and times. */
  async appendAll(adjustments: readonly Adjustment[]): Promise<void> {
    for (const [table, group] of Map.groupBy(adjustments, (adjustment) => adjustment.table)) {
      const rows = group.map(toAdjustmentRow);
      const columns = Object.keys(rows[0]!);
      const values = rows.map((row) => columns.map((column) => row[column]));
      await insertRows(this.database, table, columns, values);
    }
  }

  /** Returns every adjustment that was ever made in a table, oldest first. Throws ClassInputError. */
  async list<Table extends AdjustmentTable>(table: Table): Promise<AdjustmentsByTable[Table][]> {
    const rows = await this.database.all(`select * from ${table} order by rowid`);
    return rows.map((row) => parseAdjustmentRow(table, row)) as never;
  }

  /** Returns the adjustments in several tables, oldest first within each one. */
  async listAll<Table extends AdjustmentTable>(
    tables: readonly Table[],
  ): Promise<Adjustment<Table>[]> {
    const adjustments = [];
    for (const table of tables) {
      for (const fields of await this.list(table)) adjustments.push({ ...fields, table });
    }
    return adjustments as never;
  }

  /** Like `listAll`, but without the drafts of overall comments, which the marking page autosaves. */
  async listRecent<Table extends TeamTable>(table: Table): Promise<Adjustment<Table>[]> {
    if (table !== 'overall_comments') return this.listAll([table]);
    const latest = `select max(rowid) from ${table} group by learner, upload_id`;
    const rows = await this.database.all(
      `select * from ${table} where rowid in (${latest}) order by rowid`,
    );
    return rows.map((row) => ({ ...parseAdjustmentRow(table, row), table })) as never;
  }

  /** Returns the student id of every adjustment, by table and oldest first. A team's is empty. */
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

  /** Fills in the `worth` that older releases didn't record. Call it before the rules change. */
  async recordWorths(getWorth: (override: Override) => number | null): Promise<void> {
    const sql = 'select rowid, exercise, part from overrides where worth is null';
    for (const row of await this.database.all(sql)) {
      const worth = getWorth(parseAdjustmentRow('overrides', row) as never);
      await this.database.run('update overrides set worth = ? where rowid = ?', worth, row.rowid);
    }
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
}
