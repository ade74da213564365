import { commonTables } from '../copy-tables.ts';
import type { Database } from '../database.ts';
import type { PostgresDatabase, Transaction } from './postgres-database.ts';

/** Copies all of a class into the empty tables of another one. Both are names of schemas. */
export async function copyClass(transaction: Transaction, from: string, to: string): Promise<void> {
  for (const table of [...commonTables, 'submissions'])
    await transaction.run(`insert into ${to}.${table} select * from ${from}.${table}`);
  await freeClaimed(transaction, `${to}.jobs`);
}

/** What somebody grades for the class that was copied is free in the copy. */
export async function freeClaimed(database: Database, jobs: string): Promise<void> {
  await database.run(
    `update ${jobs} set state = 'waiting', owner = null, lease_ms = null where state = 'claimed'`,
  );
}

/** The gradings of a copy are kept for the class that counts, as verdicts on files that nobody's work points to yet. */
export async function keepGradings(
  database: PostgresDatabase,
  copy: string,
  counting: string,
): Promise<void> {
  await database.transaction(async (transaction) => {
    const done = `${copy}.jobs as graded where state = 'done' and aside is null
      and not exists (select 1 from ${counting}.works where job = graded.id)`;
    await transaction.run(`delete from ${counting}.jobs where id in (select id from ${done})`);
    await transaction.run(
      `insert into ${counting}.jobs select * from ${done} on conflict do nothing`,
    );
  });
}
