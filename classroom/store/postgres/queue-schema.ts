import { getConstructionPlans } from 'pg-boss';
import type { Transaction } from './postgres-database.ts';

/** The schema of pg-boss's tables. */
export const queueSchema = 'course_queue_v2';

/**
 * The schema of pg-boss 10, which releases up to 0.12.0 use and pg-boss 12 can't migrate. We leave
 * it for their classes. Its messages needn't be copied, because `startRun` derives them from `jobs`.
 */
const formerSchema = 'course_queue';

/** Creates pg-boss's tables if they're missing. The caller must lock out others who do the same. */
export async function installQueueSchema(transaction: Transaction): Promise<void> {
  if (await hasQueueTable(transaction, queueSchema)) return;
  // The script's own commit would leave the tables without their grants if we were killed.
  await transaction.executeSql(
    getConstructionPlans(queueSchema).replace(/^\s*BEGIN;|COMMIT;\s*$/g, ''),
  );
  await copyGrants(transaction, 'queue', 'queue');
  await copyGrants(transaction, 'job', 'job_common');
}

/** Creates a class's queue unless it exists. `PgBoss.createQueue` would commit the transaction. */
export async function createQueue(transaction: Transaction, name: string): Promise<void> {
  await transaction.run(`select ${queueSchema}.create_queue(?, '{"policy": "standard"}')`, name);
}

/** Deletes a class's queue and its messages, in both schemas. */
export async function deleteQueue(transaction: Transaction, name: string): Promise<void> {
  if (await hasQueueTable(transaction, queueSchema))
    await transaction.run(`select ${queueSchema}.delete_queue(?)`, name);
  if (await closeFormerQueue(transaction, name))
    await transaction.run(`delete from ${formerSchema}.queue where name = ?`, name);
}

/**
 * Drops a class's messages in the former schema, so that an older release's worker can't claim any
 * more jobs. Returns false if the class has no queue there.
 *
 * The queue's row has to stay. With it, that worker fails if it tries to put a job back to waiting,
 * so the lease expires and one of ours takes over. Without it, pg-boss 10 would silently discard the
 * message, and nobody would find the job.
 */
export async function closeFormerQueue(transaction: Transaction, name: string): Promise<boolean> {
  if (!(await hasQueueTable(transaction, formerSchema))) return false;
  const sql = `select quote_ident(partition_name) as partition from ${formerSchema}.queue where name = ?`;
  const queue = await transaction.get(sql, name);
  if (queue) await transaction.run(`drop table if exists ${formerSchema}.${queue.partition}`);
  return queue !== undefined;
}

/** Lets everyone who could use a table in the former schema use its successor, such as workers. */
async function copyGrants(transaction: Transaction, from: string, to: string): Promise<void> {
  const sql = `select string_agg(privilege_type, ', ') as privileges,
      case grantee when 0 then 'public' else grantee::regrole::text end as role
    from pg_class, aclexplode(coalesce(relacl, acldefault('r', relowner)))
    where oid = to_regclass(?) group by grantee`;
  for (const { privileges, role } of await transaction.all(sql, `${formerSchema}.${from}`)) {
    await transaction.executeSql(`grant usage on schema ${queueSchema} to ${role};
      grant ${privileges} on ${queueSchema}.${to} to ${role}`);
  }
}

async function hasQueueTable(transaction: Transaction, schema: string): Promise<boolean> {
  // Unlike `to_regclass`, this isn't cached, so it sees a table created while we waited for a lock.
  const sql = "select 1 from pg_tables where schemaname = ? and tablename = 'queue'";
  return (await transaction.get(sql, schema)) !== undefined;
}
