import type Database from 'libsql';
import { requirePackage } from '../../grader/hosting.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { Row } from './database.ts';
import { initialSchema, migrations } from './schema.ts';

/**
 * The SQLite file behind a class's store, migrated to the current schema. Every change is on disk
 * by the time its call returns.
 */
export class StoreFile {
  private readonly db: Database.Database;
  /**
   * Caches the last prepared statement. Bulk changes repeat one statement, and parsing it takes as
   * long as running it.
   */
  private lastRun: { readonly sql: string; readonly statement: Database.Statement } | undefined;

  /** `asIs` leaves the file's schema and settings alone, for reading only. */
  constructor(
    readonly path: string,
    { asIs = false }: { readonly asIs?: boolean } = {},
  ) {
    // Loaded lazily, and only here, because it's a native module that only classes need.
    const Sqlite = requirePackage('libsql') as typeof Database;
    this.db = new Sqlite(path, { timeout: 10_000 });
    if (asIs) return;
    this.db.exec(
      'pragma journal_mode = wal; pragma synchronous = full; pragma busy_timeout = 10000;',
    );
    migrate(this);
  }

  close(): void {
    this.db.close();
  }

  /** Runs statements that have no parameters. */
  exec(sql: string): void {
    this.db.exec(sql);
  }

  /** Runs `callback` in a transaction. */
  transaction<T>(callback: () => T): T {
    return this.db.transaction(callback).immediate();
  }

  /** Runs a statement and returns the number of changed rows. */
  run(sql: string, ...values: unknown[]): number {
    if (this.lastRun?.sql !== sql) this.lastRun = { sql, statement: this.db.prepare(sql) };
    return this.lastRun.statement.run(...values).changes;
  }

  get(sql: string, ...values: unknown[]): Row | undefined {
    return this.all(sql, ...values)[0];
  }

  all(sql: string, ...values: unknown[]): Row[] {
    return this.db.prepare(sql).all(...values) as Row[];
  }

  /** Streams rows, for results that are too large to load at once. */
  iterate(sql: string, ...values: unknown[]): Iterable<Row> {
    return this.db.prepare(sql).iterate(...values) as Iterable<Row>;
  }
}

/**
 * Migrates a store to the current schema without losing data, or creates the tables in a new one.
 */
function migrate(file: StoreFile): void {
  if (getSchemaVersion(file) === migrations.length) return;
  // Check again inside the transaction, since another command may have just migrated the store.
  file.transaction(() => {
    const version = getSchemaVersion(file);
    if (version > migrations.length)
      throw new ClassInputError(
        `${file.path} was created by a newer version of the course.`,
        'Use that version or a newer one.',
      );
    if (version === 0) file.exec(initialSchema);
    for (const migration of migrations.slice(version)) file.exec(migration);
    file.exec(`pragma user_version = ${migrations.length}`);
  });
}

function getSchemaVersion(file: StoreFile): number {
  return Number(file.get('pragma user_version')!.user_version);
}
