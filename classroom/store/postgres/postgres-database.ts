import type { ClientBase } from 'pg';
import { type Database, type Row, sanitizeValue } from '../database.ts';
import type { Connection } from './connection.ts';

/** The number of rows that `iterate` fetches per query. */
const pageSize = 200;

/** The PostgreSQL implementation of `Database`. */
export class PostgresDatabase implements Database {
  readonly #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  run(sql: string, ...values: readonly unknown[]): Promise<number> {
    return this.#connection.withClient((client) => new Transaction(client).run(sql, ...values));
  }

  all(sql: string, ...values: readonly unknown[]): Promise<Row[]> {
    return this.#connection.withClient((client) => new Transaction(client).all(sql, ...values));
  }

  async get(sql: string, ...values: readonly unknown[]): Promise<Row | undefined> {
    return (await this.all(sql, ...values))[0];
  }

  /**
   * Streams rows in pages ordered by `id`, which the query must select. A slow reader holds no
   * transaction open, and sees each row once despite concurrent changes.
   */
  async *iterate(sql: string, ...values: readonly unknown[]): AsyncGenerator<Row> {
    for (let lastId = ''; ;) {
      const page = `select * from (${sql}) as line where id > ? order by id limit ${pageSize}`;
      const rows = await this.all(page, ...values, lastId);
      yield* rows;
      if (rows.length < pageSize) return;
      lastId = rows.at(-1)!.id as string;
    }
  }

  transaction<T>(callback: (database: Transaction) => Promise<T>): Promise<T> {
    return this.#connection.withClient(async (client) => {
      // Be explicit, because the database may have a different default isolation level.
      await client.query('begin isolation level read committed');
      try {
        const result = await callback(new Transaction(client));
        await client.query('commit');
        return result;
      } catch (error) {
        await client.query('rollback').catch(() => {});
        throw error;
      }
    });
  }

  exclusiveTransaction<T>(callback: (database: Transaction) => Promise<T>): Promise<T> {
    return this.transaction(async (transaction) => {
      await transaction.run('select pg_advisory_xact_lock(hashtextextended(current_schema(), 0))');
      return callback(transaction);
    });
  }
}

/**
 * Runs statements on a single connection. pg-boss can join the transaction through `executeSql`.
 */
export class Transaction implements Database {
  readonly #client: ClientBase;

  constructor(client: ClientBase) {
    this.#client = client;
  }

  async run(sql: string, ...values: readonly unknown[]): Promise<number> {
    return (
      (await this.#client.query(numberPlaceholders(sql), values.map(sanitizeValue))).rowCount ?? 0
    );
  }

  async all(sql: string, ...values: readonly unknown[]): Promise<Row[]> {
    return (await this.#client.query(numberPlaceholders(sql), values.map(sanitizeValue))).rows;
  }

  async get(sql: string, ...values: readonly unknown[]): Promise<Row | undefined> {
    return (await this.all(sql, ...values))[0];
  }

  async *iterate(sql: string, ...values: readonly unknown[]): AsyncGenerator<Row> {
    yield* await this.all(sql, ...values);
  }

  transaction<T>(callback: (database: Database) => Promise<T>): Promise<T> {
    return callback(this);
  }

  exclusiveTransaction<T>(callback: (database: Database) => Promise<T>): Promise<T> {
    return callback(this);
  }

  /** The query interface that pg-boss expects. */
  executeSql(text: string, values: unknown[] = []): Promise<{ rows: Row[] }> {
    return this.#client.query(text, values);
  }
}

/** Converts `?` placeholders to PostgreSQL's `$1`, `$2` and so on. */
function numberPlaceholders(sql: string): string {
  let count = 0;
  return sql.replaceAll('?', () => `$${++count}`);
}
