import type { ClientBase } from 'pg';
import type { Database, Row } from '../database.ts';
import type { Connection } from './connection.ts';

/** So many lines come at once where there can be too many. */
const linesAtOnce = 200;

/** The tables of a class in PostgreSQL. */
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

  /** Lines with an id, in its order. Who reads slowly keeps no transaction open, and gets each line once while others change. */
  async *iterate(sql: string, ...values: readonly unknown[]): AsyncGenerator<Row> {
    for (let last = ''; ; ) {
      const page = `select * from (${sql}) as line where id > ? order by id limit ${linesAtOnce}`;
      const rows = await this.all(page, ...values, last);
      yield* rows;
      if (rows.length < linesAtOnce) return;
      last = rows.at(-1)!.id as string;
    }
  }

  transaction<T>(work: (database: Transaction) => Promise<T>): Promise<T> {
    return this.#connection.withClient(async (client) => {
      // A database can have another level as its own.
      await client.query('begin isolation level read committed');
      try {
        const result = await work(new Transaction(client));
        await client.query('commit');
        return result;
      } catch (error) {
        await client.query('rollback').catch(() => {});
        throw error;
      }
    });
  }

  exclusiveTransaction<T>(work: (database: Transaction) => Promise<T>): Promise<T> {
    return this.transaction(async (transaction) => {
      await transaction.run('select pg_advisory_xact_lock(hashtextextended(current_schema(), 0))');
      return work(transaction);
    });
  }
}

/** Statements on one connection. pg-boss can take part in them. */
export class Transaction implements Database {
  readonly #client: ClientBase;

  constructor(client: ClientBase) {
    this.#client = client;
  }

  async run(sql: string, ...values: readonly unknown[]): Promise<number> {
    return (await this.#client.query(numberPlaces(sql), values.map(storable))).rowCount ?? 0;
  }

  async all(sql: string, ...values: readonly unknown[]): Promise<Row[]> {
    return (await this.#client.query(numberPlaces(sql), values.map(storable))).rows;
  }

  async get(sql: string, ...values: readonly unknown[]): Promise<Row | undefined> {
    return (await this.all(sql, ...values))[0];
  }

  async *iterate(sql: string, ...values: readonly unknown[]): AsyncGenerator<Row> {
    yield* await this.all(sql, ...values);
  }

  transaction<T>(work: (database: Database) => Promise<T>): Promise<T> {
    return work(this);
  }

  exclusiveTransaction<T>(work: (database: Database) => Promise<T>): Promise<T> {
    return work(this);
  }

  /** The form in which pg-boss asks. */
  executeSql(text: string, values: unknown[] = []): Promise<{ rows: Row[] }> {
    return this.#client.query(text, values);
  }
}

/** PostgreSQL has no place for the character 0 in a text, and what learners hand in can have it. */
function storable(value: unknown): unknown {
  return typeof value === 'string' ? value.replaceAll('\0', '\uFFFD') : value;
}

/** PostgreSQL calls the places of values $1, $2 and so on. */
function numberPlaces(sql: string): string {
  let last = 0;
  return sql.replaceAll('?', () => `$${++last}`);
}
