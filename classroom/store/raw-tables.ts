import { type Database, insertRows, type Row } from './database.ts';
import type { NewJob } from './job-queue.ts';
import { putJobs } from './jobs.ts';

/** Reads and appends rows as they're stored, so that they can move between copies of a class. */
export class RawTables {
  constructor(private readonly database: Database) {}

  /** Returns the rows of one of the `adjustmentTables`, oldest first. */
  async list(table: string): Promise<Row[]> {
    const rows = await this.database.all(`select * from ${table} order by rowid`);
    return rows.map(({ rowid: _rowid, ...row }) => row);
  }

  async append(table: string, rows: readonly Row[]): Promise<void> {
    if (rows.length === 0) return;
    const columns = Object.keys(rows[0]!);
    const values = rows.map((row) => columns.map((column) => row[column]));
    await insertRows(this.database, table, columns, values);
  }

  /** Returns all work that was ever enrolled, and when. No command takes anything off this list. */
  listEnrollments(): Promise<Row[]> {
    const columns = 'learner, exercise, job, since_ms';
    return this.database.all(
      `select ${columns} from works union select ${columns} from former_works`,
    );
  }

  /** Returns when the class was first graded. A class has no id, but every copy inherits this. */
  async getCreatedMs(): Promise<number> {
    const row = await this.database.get(`select min(since_ms) as ms
      from (select since_ms from works union all select since_ms from former_works) as enrolled`);
    return Number(row!.ms);
  }

  /** Returns the ids that students had before they left or their id was corrected. */
  async listFormerIds(): Promise<string[]> {
    const sql = 'select learner from former_works except select id from learners';
    return (await this.database.all(sql)).map(({ learner }) => learner as string);
  }

  async getJob(id: string): Promise<NewJob | undefined> {
    const sql = 'select id, exercise, tree, file, suite from jobs where id = ?';
    return (await this.database.get(sql, id)) as NewJob | undefined;
  }

  /** Adds jobs without results. They're only graded if someone's work comes to point to them. */
  addJobs(jobs: readonly NewJob[]): Promise<void> {
    return putJobs(this.database, jobs);
  }
}
