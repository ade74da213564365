import { commonTables } from '../copy-tables.ts';
import type { Database } from '../database.ts';
import type { PostgresDatabase, Transaction } from './postgres-database.ts';

/** Copies a class into the empty tables of another. `from` and `to` are schema names. */
export async function copyClass(transaction: Transaction, from: string, to: string): Promise<void> {
  for (const table of [...commonTables, 'submissions'])
    await transaction.run(`insert into ${to}.${table} select * from ${from}.${table}`);
  await releaseClaimedJobs(transaction, `${to}.jobs`);
}

/** Releases all claimed jobs in a copied table, since their owners are working on the original. */
export async function releaseClaimedJobs(database: Database, jobs: string): Promise<void> {
  await database.run(
    `update ${jobs} set state = 'waiting', owner = null, lease_ms = null where state = 'claimed'`,
  );
}

/**
 * Saves a preview's grading results to the real class, except for jobs that its students' work
 * already points to.
 */
export async function mergePreviewResults(
  database: PostgresDatabase,
  copy: string,
  original: string,
): Promise<void> {
  await database.transaction(async (transaction) => {
    const done = `${copy}.jobs as graded where state = 'done' and aside is null
      and not exists (select 1 from ${original}.works where job = graded.id)`;
    await transaction.run(`delete from ${original}.jobs where id in (select id from ${done})`);
    await transaction.run(
      `insert into ${original}.jobs select * from ${done} on conflict do nothing`,
    );
  });
}
