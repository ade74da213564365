import { PgBoss } from 'pg-boss';
import type { Row } from '../database.ts';
import type { Job, JobQueue, NewJob, RecordOutcome, TryResult } from '../job-queue.ts';
import { isCurrentJobSql, putJobs, recordTry, retryFailedJobs } from '../jobs.ts';
import type { PostgresDatabase, Transaction } from './postgres-database.ts';
import { closeFormerQueue, queueSchema } from './queue-schema.ts';
import { nowSql } from './tables.ts';

/**
 * A pg-boss message, which says that a submission has waiting jobs. A job grades one file. `tree`
 * is the hash of the submission's files, and `tries` is how often those jobs have already run, so
 * that retries queue behind new jobs.
 */
interface Message {
  readonly tree: string;
  readonly tries: number;
}

/** The difference in priority that one try makes. It exceeds any number of submissions. */
const priorityPerTry = 10_000_000;

/**
 * A class's grading queue in PostgreSQL, shared by many machines. Our `jobs` table is the source of
 * truth for each job's state, owner and lease. pg-boss only delivers messages that point workers to
 * different submissions. It calls those messages jobs too, as in its `job` table and `deleteJob`.
 *
 * A worker takes a message and claims the jobs it points to in one transaction. New jobs get their
 * messages from `startRun`. After that, a transaction that puts a job back to waiting (a retry, a
 * release or an expired lease) also sends a message. An extra message is harmless because it claims
 * nothing, but deduplicating against existing ones isn't safe, because another worker may be taking
 * them at that moment. All times come from the database's clock.
 */
export class BossQueue implements JobQueue {
  readonly #database: PostgresDatabase;
  /** The name of the class's pg-boss queue. */
  readonly #name: string;

  constructor(database: PostgresDatabase, name: string) {
    this.#database = database;
    this.#name = name;
  }

  /** Inserts jobs without sending messages, so workers only find them after the next `startRun`. */
  put(jobs: readonly NewJob[]): Promise<void> {
    return this.#database.transaction((transaction) => putJobs(transaction, jobs));
  }

  /**
   * Prepares the queue when the teacher starts grading: requeues jobs that hit internal errors or
   * whose owner is dead, then rebuilds the messages from the `jobs` table.
   */
  startRun(isAlive: (owner: string) => boolean, retry = true): Promise<void> {
    return this.#database.exclusiveTransaction(async (transaction) => {
      await closeFormerQueue(transaction, this.#name);
      if (retry) await retryFailedJobs(transaction);
      const claimed = await transaction.all(
        "select distinct owner from jobs where state = 'claimed'",
      );
      const deadOwners = claimed
        .map(({ owner }) => owner as string)
        .filter((owner) => !isAlive(owner));
      await releaseJobs(transaction, "state = 'claimed' and owner = any(?)", deadOwners);
      // Replace the undelivered messages with a fresh set for all current jobs, meaning those that
      // a student's enrolled work refers to. This covers new jobs, and old ones whose message a
      // worker discarded while they weren't current.
      await createBoss(transaction).deleteQueuedJobs(this.#name);
      const waiting = await transaction.all(
        `select tree, tries from jobs where state = 'waiting' and ${isCurrentJobSql} group by tree, tries order by min(rowid)`,
      );
      await this.#sendMessages(transaction, waiting);
    });
  }

  claim(owner: string, leaseMs: number): Promise<Job[]> {
    return this.#database.transaction(async (transaction) => {
      const expired = await releaseJobs(transaction, `state = 'claimed' and lease_ms < ${nowSql}`);
      await this.#sendMessages(transaction, expired);
      return this.#claimNext(transaction, owner, leaseMs);
    });
  }

  async renew(jobs: readonly string[], owner: string, leaseMs: number): Promise<boolean> {
    const sql = `update jobs set lease_ms = ${nowSql} + ? where ${ownedJobsCondition}`;
    return (await this.#database.run(sql, leaseMs, owner, jobs)) === jobs.length;
  }

  record(id: string, owner: string, result: TryResult): Promise<RecordOutcome> {
    return this.#database.transaction(async (transaction) => {
      const sql = `select tree, tries, ${nowSql} as now from jobs where id = ? for update`;
      const row = await transaction.get(sql, id);
      if (!row) return 'not-yours';
      const outcome = await recordTry(transaction, { id, owner, result, now: Number(row.now) });
      if (outcome === 'again')
        await this.#sendMessages(transaction, [{ ...row, tries: Number(row.tries) + 1 }]);
      return outcome;
    });
  }

  async release(jobs: readonly string[], owner: string): Promise<void> {
    if (jobs.length === 0) return;
    await this.#database.transaction(async (transaction) =>
      this.#sendMessages(
        transaction,
        await releaseJobs(transaction, ownedJobsCondition, owner, jobs),
      ),
    );
  }

  /** Consumes messages until one yields jobs, and returns those in insertion order (`rowid`). */
  async #claimNext(transaction: Transaction, owner: string, leaseMs: number): Promise<Job[]> {
    const boss = createBoss(transaction);
    for (;;) {
      // Messages are due immediately, even if they were sent after this transaction began.
      const [message] = await boss.fetch<Message>(this.#name, { ignoreStartAfter: true });
      if (!message) return [];
      await boss.deleteJob(this.#name, message);
      const { tree, tries } = message.data;
      const sql = `update jobs set state = 'claimed', owner = ?, lease_ms = ${nowSql} + ?
        where tree = ? and tries = ? and state = 'waiting' and ${isCurrentJobSql}
        returning id, exercise, tree, file, suite, tries, rowid as place`;
      const rows = await transaction.all(sql, owner, leaseMs, tree, tries);
      if (rows.length > 0)
        return rows
          .sort((a, b) => Number(a.place) - Number(b.place))
          .map(({ place: _, ...job }) => job as unknown as Job);
    }
  }

  /** Sends messages for these waiting jobs, one per submission and number of tries. */
  async #sendMessages(transaction: Transaction, jobs: readonly Row[]): Promise<void> {
    if (jobs.length === 0) return;
    const distinct = new Map(jobs.map(({ tree, tries }) => [`${tree} ${tries}`, { tree, tries }]));
    // pg-boss delivers messages that were sent together in any order, unless their priorities differ.
    const messages = Array.from(distinct.values(), (data, index) => {
      const messagesBehind = distinct.size - 1 - index;
      return { data, priority: messagesBehind - Number(data.tries) * priorityPerTry };
    });
    await createBoss(transaction).insert(this.#name, messages);
  }
}

/**
 * Creates a pg-boss instance for one transaction. A shared one would look up its queue over a second
 * connection, which a busy server may not have. It's never started, because that only adds timers
 * and maintenance, and we delete each message as we fetch it.
 */
function createBoss(db: Transaction): PgBoss {
  return new PgBoss({ schema: queueSchema, db });
}

/**
 * Returns claimed jobs to the waiting state, skipping rows that another transaction has locked.
 * Returns the released rows.
 */
function releaseJobs(
  transaction: Transaction,
  where: string,
  ...values: readonly unknown[]
): Promise<Row[]> {
  const sql = `update jobs set state = 'waiting', owner = null, lease_ms = null
    where id in (select id from jobs where ${where} for update skip locked) returning tree, tries`;
  return transaction.all(sql, ...values);
}

const ownedJobsCondition = "state = 'claimed' and owner = ? and id = any(?)";
