import { type Database, insertRows } from './database.ts';
import type { ClassProgress, NewJob, Settled, TryResult } from './job-queue.ts';
import { settle } from './settle.ts';

/** Holds for jobs to which a present work points. Nobody grades the others. */
export const handedIn = 'exists (select 1 from works where job = jobs.id)';

/** What every queue does with the table of jobs. */
export async function putJobs(database: Database, jobs: readonly NewJob[]): Promise<void> {
  const columns = ['id', 'exercise', 'tree', 'file', 'suite', 'state'];
  const rows = jobs.map(({ id, exercise, tree, file, suite }) => {
    return [id, exercise, tree, file, suite, 'waiting'];
  });
  await insertRows(database, 'jobs', columns, rows, 'on conflict do nothing');
}

/** Set aside for our own trouble; what is a verdict is not among them. */
const troubled =
  "state = 'done' and aside is not null and (status is null or status in ('error', 'not-gradable'))";

/** Jobs that were set aside for our own trouble get a new chance. */
export async function retryTroubles(database: Database): Promise<void> {
  await database.run(
    `update jobs set state = 'waiting', tries = 0, aside = null, record = null, status = null where ${troubled}`,
  );
}

/** The submissions with a job of a present work that is not done, or that the next run tries anew. */
export async function listOpenTrees(database: Database): Promise<string[]> {
  const sql = `select distinct tree from jobs
    where (state <> 'done' or (${troubled})) and ${handedIn}`;
  return (await database.all(sql)).map(({ tree }) => tree as string);
}

/** Whether a job of a present work is not done. */
export async function hasOpenJobs(database: Database): Promise<boolean> {
  const sql = `select 1 from jobs where state <> 'done' and ${handedIn} limit 1`;
  return (await database.one(sql)) !== undefined;
}

/** How many jobs of present works there are, and how many of them are done. */
export async function countProgress(database: Database): Promise<ClassProgress> {
  const sql =
    "select count(*) as n, coalesce(sum(case when state = 'done' then 1 else 0 end), 0) as done from jobs where id in (select job from works)";
  const row = (await database.one(sql))!;
  return { all: Number(row.n), done: Number(row.done) };
}

/** A try that somebody has finished. */
export interface Tried {
  readonly id: string;
  readonly owner: string;
  readonly result: TryResult;
  readonly now: number;
}

/** Writes down how a try ended, if the job is still the owner's. To be called where changes belong together. */
export async function recordTry(
  database: Database,
  { id, owner, result, now }: Tried,
): Promise<Settled> {
  const mine = "select tries from jobs where id = ? and owner = ? and state = 'claimed'";
  const row = await database.one(mine, id, owner);
  if (!row) return 'not-yours';
  const { state, tries, aside, record } = settle(Number(row.tries), result);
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
