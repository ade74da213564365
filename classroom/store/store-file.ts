import type Database from 'libsql';
import { requirePackage } from '../../grader/hosting.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { Row } from './database.ts';
import { firstTables, steps } from './schema.ts';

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

/** Brings a store's tables to today's form; one that is new gets them all. What it holds stays. */
function migrate(file: StoreFile): void {
  if (versionOf(file) === steps.length) return;
  // Two commands may open an old store at once: the second finds it migrated.
  file.together(() => {
    const version = versionOf(file);
    if (version > steps.length)
      throw new ClassInputError(
        `${file.path} was created by a newer version of the course.`,
        'Use that version or a newer one.',
      );
    if (version === 0) file.exec(firstTables);
    for (const step of steps.slice(version)) file.exec(step);
    file.exec(`pragma user_version = ${steps.length}`);
  });
}

function versionOf(file: StoreFile): number {
  return Number(file.one('pragma user_version')!.user_version);
}
