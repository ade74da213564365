import type { Database } from './database.ts';
import type { Job, JobQueue, NewJob, Settled, TryResult } from './job-queue.ts';
import { handedIn, putJobs, recordTry, retryTroubles } from './jobs.ts';

/** The queue in a class's own file: for the processes of one computer. */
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

  async begin(lives: (owner: string) => boolean): Promise<void> {
    const claimed = "select distinct owner from jobs where state = 'claimed'";
    for (const { owner } of await this.#database.all(claimed))
      if (!lives(owner as string))
        await this.#database.run(`${free} where state = 'claimed' and owner = ?`, owner);
    await retryTroubles(this.#database);
  }

  claim(owner: string, leaseMs: number): Promise<Job[]> {
    return this.#database.together(async (database) => {
      const now = this.#now();
      const next = `select * from (${firstOf("state = 'waiting'")} union all ${firstOf("state = 'claimed' and lease_ms < ?")})
        order by tries, place limit 1`;
      const first = await database.one(next, now);
      if (!first) return [];
      const sql = `update jobs set state = 'claimed', owner = ?, lease_ms = ?
        where tree = ? and tries = ? and ${handedIn} and (state = 'waiting' or (state = 'claimed' and lease_ms < ?))
        returning id, exercise, tree, file, suite, tries, rowid as place`;
      const rows = await database.all(sql, owner, now + leaseMs, first.tree, first.tries, now);
      return rows
        .sort((a, b) => Number(a.place) - Number(b.place))
        .map(({ place: _, ...job }) => job as unknown as Job);
    });
  }

  async renew(jobs: readonly string[], owner: string, leaseMs: number): Promise<boolean> {
    const sql = `update jobs set lease_ms = ? where ${ownOnes(jobs)}`;
    return (await this.#database.run(sql, this.#now() + leaseMs, owner, ...jobs)) === jobs.length;
  }

  record(id: string, owner: string, result: TryResult): Promise<Settled> {
    return this.#database.together((database) =>
      recordTry(database, { id, owner, result, now: this.#now() }),
    );
  }

  async giveBack(jobs: readonly string[], owner: string): Promise<void> {
    if (jobs.length > 0) await this.#database.run(`${free} where ${ownOnes(jobs)}`, owner, ...jobs);
  }
}

const free = "update jobs set state = 'waiting', owner = null, lease_ms = null";

function ownOnes(jobs: readonly string[]): string {
  return `state = 'claimed' and owner = ? and id in (${jobs.map(() => '?').join(', ')})`;
}

/** The job to take first among those of a state, found in the order of an index: a sort of all would cost more with each learner. */
function firstOf(state: string): string {
  return `select * from (select tree, tries, rowid as place from jobs
    where ${state} and ${handedIn} order by tries, rowid limit 1)`;
}
