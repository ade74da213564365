/** A table row, keyed by column. */
export type Row = Record<string, unknown>;

/**
 * The tables of a class, in SQLite or PostgreSQL. Statements must be valid in both and use `?`
 * placeholders. Every change is on disk by the time its promise resolves.
 */
export interface Database {
  /** Runs a statement and returns the number of changed rows. */
  run(sql: string, ...values: readonly unknown[]): Promise<number>;
  all(sql: string, ...values: readonly unknown[]): Promise<Row[]>;
  get(sql: string, ...values: readonly unknown[]): Promise<Row | undefined>;
  /** Streams rows, for results that are too large to load at once. */
  iterate(sql: string, ...values: readonly unknown[]): AsyncIterable<Row>;
  /** Runs `callback` in a transaction. It must use the database that's passed to it. */
  transaction<T>(callback: (database: Database) => Promise<T>): Promise<T>;
  /** Like `transaction`, but never runs concurrently with another exclusive transaction. */
  exclusiveTransaction<T>(callback: (database: Database) => Promise<T>): Promise<T>;
}

/** The most parameters to bind in one statement, within the limits of both databases. */
const maxParameters = 10_000;

/**
 * Inserts rows in batches. `suffix` is appended to each statement, as in `on conflict do nothing`.
 */
export async function insertRows(
  database: Database,
  table: string,
  columns: readonly string[],
  rows: readonly (readonly unknown[])[],
  suffix = '',
): Promise<void> {
  const batchSize = Math.floor(maxParameters / columns.length);
  const placeholders = `(${columns.map(() => '?').join(', ')})`;
  for (let from = 0; from < rows.length; from += batchSize) {
    const batch = rows.slice(from, from + batchSize);
    const sql = `insert into ${table} (${columns.join(', ')}) values ${batch.map(() => placeholders).join(', ')} ${suffix}`;
    await database.run(sql, ...batch.flat());
  }
}

/** Replaces NUL characters. PostgreSQL rejects them, and both databases must store the same text. */
export function sanitizeValue(value: unknown): unknown {
  return typeof value === 'string' ? value.replaceAll('\0', '\uFFFD') : value;
}
