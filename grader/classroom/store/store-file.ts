import type Database from 'libsql';
import { requirePackage } from '../../require-package.ts';
import type { Row } from './database.ts';
import { migrate } from './migrate.ts';

/** The SQLite file behind a class's store, with today's tables. Every change is on disk when its call returns. */
export class StoreFile {
  private readonly db: Database.Database;
  /** Many lines are changed by one statement again and again, and to read it takes as long as to run it. */
  private lastRun: { readonly sql: string; readonly statement: Database.Statement } | undefined;

  constructor(readonly path: string) {
    // Native, and only a class needs it: loaded here and nowhere else.
    const Sqlite = requirePackage('libsql') as typeof Database;
    this.db = new Sqlite(path, { timeout: 10_000 });
    this.db.exec(
      'pragma journal_mode = wal; pragma synchronous = full; pragma busy_timeout = 10000;',
    );
    migrate(this);
  }

  close(): void {
    this.db.close();
  }

  /** Runs statements without values. */
  exec(sql: string): void {
    this.db.exec(sql);
  }

  /** All changes of `work`, or none. */
  together<T>(work: () => T): T {
    return this.db.transaction(work).immediate();
  }

  /** Changes lines; gives how many. */
  run(sql: string, ...values: unknown[]): number {
    if (this.lastRun?.sql !== sql) this.lastRun = { sql, statement: this.db.prepare(sql) };
    return this.lastRun.statement.run(...values).changes;
  }

  one(sql: string, ...values: unknown[]): Row | undefined {
    return this.all(sql, ...values)[0];
  }

  all(sql: string, ...values: unknown[]): Row[] {
    return this.db.prepare(sql).all(...values) as Row[];
  }

  /** One line at a time, for what is too much at once. */
  iterate(sql: string, ...values: unknown[]): Iterable<Row> {
    return this.db.prepare(sql).iterate(...values) as Iterable<Row>;
  }
}
