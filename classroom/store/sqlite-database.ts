import { type Database, type Row, sanitizeValue } from './database.ts';
import type { StoreFile } from './store-file.ts';

/** Adapts a class's SQLite file to the async `Database` interface. */
export class SqliteDatabase implements Database {
  readonly #file: StoreFile;
  /**
   * Serializes access. The file has a single connection, so nothing else may use it during a
   * transaction.
   */
  #queue: Promise<unknown> = Promise.resolve();

  constructor(
    file: StoreFile,
    private readonly isInTransaction = false,
  ) {
    this.#file = file;
  }

  run(sql: string, ...values: readonly unknown[]): Promise<number> {
    return this.#enqueue(() => this.#file.run(sql, ...values.map(sanitizeValue)));
  }

  all(sql: string, ...values: readonly unknown[]): Promise<Row[]> {
    return this.#enqueue(() => this.#file.all(sql, ...values.map(sanitizeValue)));
  }

  get(sql: string, ...values: readonly unknown[]): Promise<Row | undefined> {
    return this.#enqueue(() => this.#file.get(sql, ...values.map(sanitizeValue)));
  }

  async *iterate(sql: string, ...values: readonly unknown[]): AsyncGenerator<Row> {
    await this.#queue;
    yield* this.#file.iterate(sql, ...values.map(sanitizeValue));
  }

  transaction<T>(callback: (database: Database) => Promise<T>): Promise<T> {
    if (this.isInTransaction) return callback(this);
    return this.#enqueue(async () => {
      this.#file.exec('begin immediate');
      try {
        const result = await callback(new SqliteDatabase(this.#file, true));
        this.#file.exec('commit');
        return result;
      } finally {
        this.#file.rollBack();
      }
    });
  }

  exclusiveTransaction<T>(callback: (database: Database) => Promise<T>): Promise<T> {
    return this.transaction(callback);
  }

  #enqueue<T>(callback: () => T | Promise<T>): Promise<T> {
    const done = this.#queue.then(callback);
    this.#queue = done.catch(() => {});
    return done;
  }
}
