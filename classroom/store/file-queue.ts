import type { Database } from './database.ts';
import type { Job, JobQueue, NewJob, RecordOutcome, TryResult } from './job-queue.ts';
import { isCurrentJobSql, putJobs, recordTry, retryFailedJobs } from './jobs.ts';

/** A job queue in the class's SQLite file, shared by the processes of one machine. */
export class FileQueue implements JobQueue {
  readonly #database: Database;
  readonly #now: () => number;

  constructor(database: Database, now: () => number = Date.now) {
    this.#database = database;
    this.#now = now;
  }

  put(jobs: readonly NewJob[]): Promise<void> {
    return putJobs(this.#database, jobs);
  }

  async startRun(isAlive: (owner: string) => boolean, retry = true): Promise<void> {
    const claimed = "select distinct owner from jobs where state = 'claimed'";
    for (const { owner } of await this.#database.all(claimed)) {
      if (!isAlive(owner as string))
        await this.#database.run(`${releaseSql} where state = 'claimed' and owner = ?`, owner);
    }
    if (retry) await retryFailedJobs(this.#database);
  }

  claim(owner: string, leaseMs: number): Promise<Job[]> {
    return this.#database.transaction(async (database) => {
      const now = this.#now();
      const next = `select * from (${selectFirstJob("state = 'waiting'")} union all ${selectFirstJob("state = 'claimed' and lease_ms < ?")})
        order by tries, place limit 1`;
      const first = await database.get(next, now);
      if (!first) return [];
      const sql = `update jobs set state = 'claimed', owner = ?, lease_ms = ?
        where tree = ? and tries = ? and ${isCurrentJobSql} and (state = 'waiting' or (state = 'claimed' and lease_ms < ?))
        returning id, exercise, tree, file, suite, tries, rowid as place`;
      const rows = await database.all(sql, owner, now + leaseMs, first.tree, first.tries, now);
      return rows
        .sort((a, b) => Number(a.place) - Number(b.place))
        .map(({ place: _, ...job }) => job as unknown as Job);
    });
  }

  async renew(jobs: readonly string[], owner: string, leaseMs: number): Promise<boolean> {
    const sql = `update jobs set lease_ms = ? where ${ownedJobsCondition(jobs)}`;
    return (await this.#database.run(sql, this.#now() + leaseMs, owner, ...jobs)) === jobs.length;
  }

  record(id: string, owner: string, result: TryResult): Promise<RecordOutcome> {
    return this.#database.transaction((database) =>
      recordTry(database, { id, owner, result, now: this.#now() }),
    );
  }

  async release(jobs: readonly string[], owner: string): Promise<void> {
    if (jobs.length > 0)
      await this.#database.run(`${releaseSql} where ${ownedJobsCondition(jobs)}`, owner, ...jobs);
  }
}

const releaseSql = "update jobs set state = 'waiting', owner = null, lease_ms = null";

function ownedJobsCondition(jobs: readonly string[]): string {
  return `state = 'claimed' and owner = ? and id in (${jobs.map(() => '?').join(', ')})`;
}

/**
 * Returns a query for the next job in a given state. It follows an index, because sorting all jobs
 * would get slower with every student.
 */
function selectFirstJob(state: string): string {
  return `select * from (select tree, tries, rowid as place from jobs
    where ${state} and ${isCurrentJobSql} order by tries, rowid limit 1)`;
}
