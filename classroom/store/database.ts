/** A line of a table, by column. */
export type Row = Record<string, unknown>;

/**
 * The tables of a class, wherever they are. Statements are SQL that SQLite and PostgreSQL understand alike, with `?` for each
 * value. Every change is on disk when its promise resolves.
 */
export interface Database {
  /** Changes lines; gives how many. */
  run(sql: string, ...values: readonly unknown[]): Promise<number>;
  all(sql: string, ...values: readonly unknown[]): Promise<Row[]>;
  one(sql: string, ...values: readonly unknown[]): Promise<Row | undefined>;
  /** One line at a time, for what is too much at once. */
  iterate(sql: string, ...values: readonly unknown[]): AsyncIterable<Row>;
  /** All changes of `work`, or none. Whatever belongs to it uses the database that `work` is given. */
  together<T>(work: (database: Database) => Promise<T>): Promise<T>;
  /** The same for what would go wrong if somebody else did it at the same time. */
  alone<T>(work: (database: Database) => Promise<T>): Promise<T>;
}

/** No database takes more values at once than this. */
const mostValues = 10_000;

/** Inserts many lines with few statements. `ending` stands behind each: `on conflict do nothing`. */
export async function insertRows(
  database: Database,
  table: string,
  columns: readonly string[],
  rows: readonly (readonly unknown[])[],
  ending = '',
): Promise<void> {
  const most = Math.floor(mostValues / columns.length);
  const places = `(${columns.map(() => '?').join(', ')})`;
  for (let from = 0; from < rows.length; from += most) {
    const part = rows.slice(from, from + most);
    const sql = `insert into ${table} (${columns.join(', ')}) values ${part.map(() => places).join(', ')} ${ending}`;
    await database.run(sql, ...part.flat());
  }
}
