// Queries on the `jobs` table that the SQLite and PostgreSQL queues share.
import { type Database, insertRows } from './database.ts';
import type { ClassProgress, NewJob, RecordOutcome, TryResult } from './job-queue.ts';
import { getNextJobState } from './retry-policy.ts';

/** SQL condition for jobs that current work points to. The others are never graded. */
export const isCurrentJobSql = 'exists (select 1 from works where job = jobs.id)';

/** Inserts jobs as waiting, leaving existing ones unchanged. */
export async function putJobs(database: Database, jobs: readonly NewJob[]): Promise<void> {
  const columns = ['id', 'exercise', 'tree', 'file', 'suite', 'state'];
  const rows = jobs.map(({ id, exercise, tree, file, suite }) => {
    return [id, exercise, tree, file, suite, 'waiting'];
  });
  await insertRows(database, 'jobs', columns, rows, 'on conflict do nothing');
}

/** SQL condition for jobs that were set aside after inconclusive tries, without a verdict. */
const failedInternallySql =
  "state = 'done' and aside is not null and tries > 0 and (status is null or status in ('error', 'not-gradable'))";

/** Requeues the jobs that were set aside after internal errors. */
export async function retryFailedJobs(database: Database): Promise<void> {
  await database.run(
    `update jobs set state = 'waiting', tries = 0, aside = null, record = null, status = null where ${failedInternallySql}`,
  );
}

/** Returns the submissions with a current job that's unfinished or that the next run will retry. */
export async function listPendingTrees(database: Database): Promise<string[]> {
  const sql = `select distinct tree from jobs
    where (state <> 'done' or (${failedInternallySql})) and ${isCurrentJobSql}`;
  return (await database.all(sql)).map(({ tree }) => tree as string);
}

/** Checks whether any current job is unfinished. */
export async function hasUnfinishedJobs(database: Database): Promise<boolean> {
  const sql = `select 1 from jobs where state <> 'done' and ${isCurrentJobSql} limit 1`;
  return (await database.get(sql)) !== undefined;
}

/** Counts the jobs of current work, in total and done. */
export async function countProgress(database: Database): Promise<ClassProgress> {
  const sql =
    "select count(*) as n, coalesce(sum(case when state = 'done' then 1 else 0 end), 0) as done from jobs where id in (select job from works)";
  const row = (await database.get(sql))!;
  return { all: Number(row.n), done: Number(row.done) };
}

export interface FinishedTry {
  readonly id: string;
  readonly owner: string;
  readonly result: TryResult;
  readonly now: number;
}

/**
 * Records the result of a try if the job still belongs to `owner`. Call it inside a transaction.
 */
export async function recordTry(
  database: Database,
  { id, owner, result, now }: FinishedTry,
): Promise<RecordOutcome> {
  const ownedJobSql = "select tries from jobs where id = ? and owner = ? and state = 'claimed'";
  const row = await database.get(ownedJobSql, id, owner);
  if (!row) return 'not-yours';
  const { state, tries, aside, record } = getNextJobState(Number(row.tries), result);
  await database.run(
    `update jobs set state = ?, tries = ?, aside = ?, record = ?, status = ?, points = ?, max_points = ?,
      duration_ms = ?, done_ms = ?, owner = null, lease_ms = null where id = ?`,
    ...[state, tries, aside, record && JSON.stringify(record), record?.status ?? null],
    ...[record?.points ?? null, record?.maxPoints ?? null, record?.durationMs ?? null],
    ...[state === 'done' ? now : null, id],
  );
  if (state === 'waiting') return 'again';
  return aside === null ? 'done' : 'aside';
}
