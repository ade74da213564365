import { randomBytes } from 'node:crypto';
import type PgBoss from 'pg-boss';
import type { Row } from '../database.ts';
import type { Job, JobQueue, NewJob, Settled, TryResult } from '../job-queue.ts';
import { handedIn, putJobs, recordTry, retryTroubles } from '../jobs.ts';
import type { PostgresDatabase, Transaction } from './postgres-database.ts';
import { now, queueSchema } from './tables.ts';

/** What pg-boss carries: jobs of this submission with so many tries wait. */
interface Message {
  readonly tree: string;
  readonly tries: number;
}

/**
 * The queue of a class in PostgreSQL, for many computers. The table of jobs says what became of each file, and who has it. pg-boss
 * only says where to look next, so that no two workers look at the same place.
 *
 * Whoever lets a job wait sends a message in the same transaction, and whoever takes a message takes all that waits there. So each
 * job that waits has a message. One too many leads to nothing and does no harm; to save it by looking at others would, because
 * somebody can take those at the same moment. Time is the database's.
 */
export class BossQueue implements JobQueue {
  readonly #database: PostgresDatabase;
  readonly #boss: PgBoss;
  /** Of the class, as pg-boss knows it. */
  readonly #name: string;

  constructor(database: PostgresDatabase, boss: PgBoss, name: string) {
    this.#database = database;
    this.#boss = boss;
    this.#name = name;
  }

  put(jobs: readonly NewJob[]): Promise<void> {
    return this.#database.together((transaction) => putJobs(transaction, jobs));
  }

  begin(lives: (owner: string) => boolean): Promise<void> {
    return this.#database.alone(async (transaction) => {
      await retryTroubles(transaction);
      const claimed = await transaction.all(
        "select distinct owner from jobs where state = 'claimed'",
      );
      const gone = claimed.map(({ owner }) => owner as string).filter((owner) => !lives(owner));
      await free(transaction, "state = 'claimed' and owner = any(?)", gone);
      // All is said anew: what nobody handed in when its message came can be handed in by now.
      await transaction.run(
        `delete from ${queueSchema}.job where name = ? and state < 'active'`,
        this.#name,
      );
      const waiting = await transaction.all(
        `select tree, tries from jobs where state = 'waiting' and ${handedIn} group by tree, tries order by min(rowid)`,
      );
      await this.#announce(transaction, waiting);
    });
  }

  claim(owner: string, leaseMs: number): Promise<Job[]> {
    return this.#database.together(async (transaction) => {
      const freed = await free(transaction, `state = 'claimed' and lease_ms < ${now}`);
      await this.#announce(transaction, freed);
      return this.#claimNext(transaction, owner, leaseMs);
    });
  }

  async renew(jobs: readonly string[], owner: string, leaseMs: number): Promise<boolean> {
    const sql = `update jobs set lease_ms = ${now} + ? where ${ownOnes}`;
    return (await this.#database.run(sql, leaseMs, owner, jobs)) === jobs.length;
  }

  record(id: string, owner: string, result: TryResult): Promise<Settled> {
    return this.#database.together(async (transaction) => {
      const sql = `select tree, tries, ${now} as now from jobs where id = ? for update`;
      const row = await transaction.one(sql, id);
      if (!row) return 'not-yours';
      const how = await recordTry(transaction, { id, owner, result, now: Number(row.now) });
      if (how === 'again')
        await this.#announce(transaction, [{ ...row, tries: Number(row.tries) + 1 }]);
      return how;
    });
  }

  async giveBack(jobs: readonly string[], owner: string): Promise<void> {
    if (jobs.length === 0) return;
    await this.#database.together(async (transaction) =>
      this.#announce(transaction, await free(transaction, ownOnes, owner, jobs)),
    );
  }

  /** Takes messages until one leads to jobs. */
  async #claimNext(transaction: Transaction, owner: string, leaseMs: number): Promise<Job[]> {
    for (;;) {
      const message = await this.#fetch(transaction);
      if (!message) return [];
      await this.#boss.deleteJob(this.#name, message.id, { db: transaction });
      const { tree, tries } = message.data;
      const sql = `update jobs set state = 'claimed', owner = ?, lease_ms = ${now} + ?
        where tree = ? and tries = ? and state = 'waiting' and ${handedIn}
        returning id, exercise, tree, file, suite, tries, rowid as place`;
      const rows = await transaction.all(sql, owner, leaseMs, tree, tries);
      if (rows.length > 0)
        return rows
          .sort((a, b) => Number(a.place) - Number(b.place))
          .map(({ place: _, ...job }) => job as unknown as Job);
    }
  }

  /** pg-boss takes every error for "nothing to do". This one does not. */
  async #fetch(transaction: Transaction): Promise<PgBoss.Job<Message> | undefined> {
    let fault: unknown;
    const executeSql = (text: string, values: unknown[]) =>
      transaction.executeSql(text, values).catch((error: unknown) => {
        fault = error;
        throw error;
      });
    const [message] = await this.#boss.fetch<Message>(this.#name, {
      db: { executeSql },
      // What is announced is due at once, also within the same transaction.
      ignoreStartAfter: true,
    });
    if (fault) throw fault;
    return message;
  }

  /** Says where these jobs wait, once for each submission. */
  async #announce(transaction: Transaction, jobs: readonly Row[]): Promise<void> {
    if (jobs.length === 0) return;
    const places = new Map(jobs.map(({ tree, tries }) => [`${tree} ${tries}`, { tree, tries }]));
    const messages = Array.from(places.values(), (data) => {
      return { id: makeOrderedId(), name: this.#name, data, priority: -Number(data.tries) };
    });
    await this.#boss.insert(messages, { db: transaction });
  }
}

/** Claimed jobs wait again; gives them. Leaves out those that somebody else changes at this moment. */
function free(
  transaction: Transaction,
  where: string,
  ...values: readonly unknown[]
): Promise<Row[]> {
  const sql = `update jobs set state = 'waiting', owner = null, lease_ms = null
    where id in (select id from jobs where ${where} for update skip locked) returning tree, tries`;
  return transaction.all(sql, ...values);
}

const ownOnes = "state = 'claimed' and owner = ? and id = any(?)";

let made = 0;

/** A UUID that is greater than those before: pg-boss hands out in this order what was announced together. */
function makeOrderedId(): string {
  const hex = (value: number, digits: number) => value.toString(16).padStart(digits, '0');
  const digits = `${hex(Date.now(), 12)}${hex(made++ % 2 ** 32, 8)}${randomBytes(6).toString('hex')}`;
  return digits.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}
