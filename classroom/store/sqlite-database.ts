import type { Database, Row } from './database.ts';
import type { StoreFile } from './store-file.ts';

/** The SQLite file of a class as a Database. */
export class SqliteDatabase implements Database {
  readonly #file: StoreFile;
  /** The file has one connection: while changes belong together, nobody else uses it. */
  #free: Promise<unknown> = Promise.resolve();

  constructor(file: StoreFile) {
    this.#file = file;
  }

  run(sql: string, ...values: readonly unknown[]): Promise<number> {
    return this.#inTurn(() => this.#file.run(sql, ...values));
  }

  all(sql: string, ...values: readonly unknown[]): Promise<Row[]> {
    return this.#inTurn(() => this.#file.all(sql, ...values));
  }

  one(sql: string, ...values: readonly unknown[]): Promise<Row | undefined> {
    return this.#inTurn(() => this.#file.one(sql, ...values));
  }

  async *iterate(sql: string, ...values: readonly unknown[]): AsyncGenerator<Row> {
    await this.#free;
    yield* this.#file.iterate(sql, ...values);
  }

  together<T>(work: (database: Database) => Promise<T>): Promise<T> {
    return this.#inTurn(async () => {
      this.#file.exec('begin immediate');
      try {
        const result = await work(new SqliteDatabase(this.#file));
        this.#file.exec('commit');
        return result;
      } catch (error) {
        this.#file.exec('rollback');
        throw error;
      }
    });
  }

  alone<T>(work: (database: Database) => Promise<T>): Promise<T> {
    return this.together(work);
  }

  #inTurn<T>(work: () => T | Promise<T>): Promise<T> {
    const done = this.#free.then(work);
    this.#free = done.catch(() => {});
    return done;
  }
}
