import { appendFileSync, existsSync } from 'node:fs';
import { DatabaseSync, type SQLInputValue, type StatementSync } from 'node:sqlite';
import { courseVersion } from '../../grader/index.ts';
import { nameSqliteError, requireLocks, withSqliteCodes } from '../../platform/index.ts';
import { ClassInputError } from '../inputs/common/class-input-error.ts';
import type { Row } from './database.ts';
import { authorsVersion, initialSchema, migrations } from './migration/sqlite-tables.ts';

/** A write waits for every reader, and rendering a large class's report reads for a while. */
const lockTimeoutMs = 60_000;

/**
 * The SQLite file behind a class's store. Every change is in that one file by the time its call
 * returns.
 */
export class StoreFile {
  private readonly db: DatabaseSync;
  /**
   * Caches the last prepared statement. Bulk changes repeat one statement, and parsing it takes as
   * long as running it.
   */
  private lastRun: { readonly sql: string; readonly statement: StatementSync } | undefined;

  /** `name` is how errors refer to the file. */
  constructor(
    private readonly path: string,
    private readonly name: string = path,
  ) {
    try {
      this.db = new DatabaseSync(path, { timeout: lockTimeoutMs });
    } catch (error) {
      throw Object.assign(nameSqliteError(error), { path });
    }
  }

  /** Sets up the connection for writing. */
  configure(): void {
    this.switchToRollbackJournal();
    this.exec('pragma synchronous = full');
  }

  /** Returns whether the file has a class whose rows must be converted along with its schema. */
  predatesAuthors(): boolean {
    if (this.getSchemaVersion() >= authorsVersion) return false;
    return this.get("select 1 from sqlite_master where name = 'facts'") !== undefined;
  }

  /** Brings the schema up to date, or creates the tables. It converts no rows. */
  migrate(): void {
    this.configure();
    if (this.getSchemaVersion() === migrations.length) return;
    this.exec('begin immediate');
    try {
      this.applyMigrations();
      this.exec('commit');
    } finally {
      this.rollBack();
    }
  }

  close(): void {
    if (this.db.isOpen) this.db.close();
  }

  /** Runs statements that have no parameters. */
  exec(sql: string): void {
    withSqliteCodes(() => this.db.exec(sql));
  }

  /** Undoes the open transaction, if any. On a full disk, SQLite may have done that already. */
  rollBack(): void {
    if (this.db.isTransaction) this.exec('rollback');
  }

  /** Runs a statement and returns the number of changed rows. */
  run(sql: string, ...values: unknown[]): number {
    return withSqliteCodes(() => {
      if (this.lastRun?.sql !== sql) this.lastRun = { sql, statement: this.db.prepare(sql) };
      return Number(this.lastRun.statement.run(...(values as SQLInputValue[])).changes);
    });
  }

  get(sql: string, ...values: unknown[]): Row | undefined {
    return this.all(sql, ...values)[0];
  }

  all(sql: string, ...values: unknown[]): Row[] {
    return withSqliteCodes(() => this.db.prepare(sql).all(...(values as SQLInputValue[])));
  }

  /** Streams rows, for results that are too large to load at once. */
  *iterate(sql: string, ...values: unknown[]): Iterable<Row> {
    try {
      yield* this.db.prepare(sql).iterate(...(values as SQLInputValue[]));
    } catch (error) {
      throw nameSqliteError(error);
    }
  }

  /** Like `migrate`, within a transaction that's already open. */
  applyMigrations(): void {
    // Check again inside the transaction, since another command may have just migrated the store.
    const version = this.getSchemaVersion();
    if (version > migrations.length)
      throw new ClassInputError(
        `${this.name} was created by a newer version of the course.`,
        `You're running ${courseVersion}, so upgrade the course.`,
      );
    if (version === 0) this.exec(initialSchema);
    for (const migration of migrations.slice(version)) this.exec(migration);
    this.exec(`pragma user_version = ${migrations.length}`);
  }

  private getSchemaVersion(): number {
    return Number(this.get('pragma user_version')!.user_version);
  }

  /**
   * People copy a week's folder during a write, and later copy it to the same place again. SQLite
   * would replay the first copy's journal over the newer file, so we keep an empty journal between
   * writes, which overwrites it. Call this first on every connection.
   */
  switchToRollbackJournal(): void {
    const journal = `${this.path}-journal`;
    const hadJournal = existsSync(journal);
    requireLocks(this.path);
    try {
      this.exec('pragma journal_mode = truncate');
    } catch (error) {
      // The mode can't change while another command has the file open. The next one will do it.
      if ((error as NodeJS.ErrnoException).code !== 'SQLITE_BUSY') throw error;
    }
    // After a crash, SQLite rolls back and deletes the journal before the mode takes effect.
    if (hadJournal && !existsSync(journal)) appendFileSync(journal, '');
  }
}

/** Returns whether SQLite rejected a file's content, as opposed to failing to read or write it. */
export function isDamaged(error: unknown): boolean {
  return /^SQLITE_(?:CORRUPT|NOTADB)/.test((error as NodeJS.ErrnoException).code ?? '');
}
