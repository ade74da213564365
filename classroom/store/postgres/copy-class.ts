import { commonTables } from '../copy-tables.ts';
import { type Database, insertRows } from '../database.ts';
import { inferTeams } from '../migration/add-teams.ts';
import type { Transaction } from './postgres-database.ts';

/**
 * Copies a class into the empty tables of another, which may be newer. `from` and `to` are schema
 * names.
 */
export async function copyClass(transaction: Transaction, from: string, to: string): Promise<void> {
  // Migrations only ever append columns, so those that an older table lacks get their defaults.
  for (const table of await listTables(transaction, from, [...commonTables, 'submissions']))
    await transaction.run(`insert into ${to}.${table} select * from ${from}.${table}`);
  await releaseClaimedJobs(transaction, `${to}.jobs`);
  await transaction.run(`set local search_path to ${to}`);
  await migrateCopy(transaction, from, transaction, 'json_agg(mate.id)::text');
}

/** Copies a class of any version into an empty SQLite store. `from` is a schema name. */
export async function exportClass(
  transaction: Transaction,
  from: string,
  to: Database,
): Promise<void> {
  for (const table of await listTables(transaction, from, commonTables)) {
    const rows = await transaction.all(`select * from ${from}.${table}`);
    if (rows.length > 0)
      await insertRows(to, table, Object.keys(rows[0]!), rows.map(Object.values));
  }
  await migrateCopy(transaction, from, to, 'json_group_array(mate.id)');
}

/** Converts the rows of a class whose tables have just got the columns for authors. */
export async function convertRows(database: Database): Promise<void> {
  const { addAuthors } = await import('../migration/add-authors.ts');
  await addAuthors(database);
}

/** A copy skips the migrations, and two of them did more than append columns. See `inferTeams`. */
async function migrateCopy(
  original: Database,
  schema: string,
  copy: Database,
  aggregate: string,
): Promise<void> {
  const hasColumn = async (name: string): Promise<boolean> => {
    const sql = 'select 1 from pg_attribute where attrelid = to_regclass(?) and attname = ?';
    return (await original.get(sql, `${schema}.overrides`, name)) !== undefined;
  };
  if (!(await hasColumn('team'))) {
    for (const sql of inferTeams(aggregate)) await copy.run(sql);
  }
  if (!(await hasColumn('upload_id'))) await copy.transaction(convertRows);
}

/** Returns those of the tables that the class's version has. */
async function listTables(
  database: Database,
  schema: string,
  tables: readonly string[],
): Promise<string[]> {
  const existing: string[] = [];
  for (const table of tables) {
    if ((await database.get('select to_regclass(?) as id', `${schema}.${table}`))!.id)
      existing.push(table);
  }
  return existing;
}

/** Releases all claimed jobs in a copied table, since their owners are working on the original. */
export async function releaseClaimedJobs(database: Database, jobs: string): Promise<void> {
  await database.run(
    `update ${jobs} set state = 'waiting', owner = null, lease_ms = null where state = 'claimed'`,
  );
}
