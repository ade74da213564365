import { randomBytes } from 'node:crypto';
import type { ClientBase } from 'pg';
import PgBoss from 'pg-boss';
import { ClassInputError } from '../../assignment/class-input-error.ts';
import { ClassBook } from '../class-book.ts';
import type { ClassStore } from '../class-store.ts';
import type { Database } from '../database.ts';
import { copyTables } from '../move-class.ts';
import { BossQueue } from './boss-queue.ts';
import { type ClassStatus, readStatus } from './class-status.ts';
import { Connection, type ConnectionSettings } from './connection.ts';
import { PostgresDatabase, type Transaction } from './postgres-database.ts';
import { copyClass, freeClaimed, keepGradings } from './preview.ts';
import { DatabaseSubmissions } from './submissions.ts';
import { classSteps, queueSchema, sharedTables, tablesVersion } from './tables.ts';

/** A class in a database. */
export interface ClassEntry {
  /** `week-1-3f2a`, which people can type. */
  readonly id: string;
  readonly title: string;
}

/** Where the course keeps the table that all classes share. */
const sharedSchema = 'course';
/** Held by whoever makes or drops tables: PostgreSQL calls it a deadlock when two do it at once. */
const tablesLock = 7_331_001;

/** A PostgreSQL database that holds classes. */
export class ClassDatabase {
  readonly #connection: Connection;
  readonly #shared: PostgresDatabase;
  readonly #boss: PgBoss;

  private constructor(connection: Connection) {
    this.#connection = connection;
    this.#shared = new PostgresDatabase(connection);
    this.#boss = bossOn({
      executeSql: (text, values) => connection.lend((client) => client.query(text, values)),
    });
  }

  /** Connects, and makes what is missing there. Rejects with ClassInputError. */
  static async open(address: string, settings: ConnectionSettings = {}): Promise<ClassDatabase> {
    const connection = await Connection.open(address, { ...settings, schema: sharedSchema });
    const database = new ClassDatabase(connection);
    try {
      await database.#prepare();
      return database;
    } catch (error) {
      await connection.close();
      throw error;
    }
  }

  /** The address without its password. */
  get address(): string {
    return this.#connection.address;
  }

  /** All classes, the oldest first; copies in which a regrade is tried are among them. */
  async classes(): Promise<ClassEntry[]> {
    const sql = 'select id, title from classes order by begun_ms';
    return (await this.#shared.all(sql)) as unknown as ClassEntry[];
  }

  /** Those of them in which something is left to grade. */
  async openClasses(): Promise<ClassEntry[]> {
    const open: ClassEntry[] = [];
    for (const entry of await this.classes()) {
      const { jobs, works } = tablesOf(entry.id);
      const sql = `select 1 from ${jobs} as job where state <> 'done' and exists (select 1 from ${works} where job = job.id) limit 1`;
      const isOpen = await this.#shared.one(sql).catch(async (error: unknown) => {
        if (await this.has(entry.id)) throw error;
      });
      if (isOpen) open.push(entry);
    }
    return open;
  }

  /** Whether a class is there. Somebody can delete it at any moment, and a preview deletes its copy when it ends. */
  async has(id: string): Promise<boolean> {
    return (await this.#shared.one('select 1 from classes where id = ?', id)) !== undefined;
  }

  /** Makes room for a new class. */
  async add(title: string): Promise<string> {
    const id = `${makeSlug(title)}-${randomBytes(2).toString('hex')}`;
    if (await this.has(id)) return this.add(title);
    await this.#make(id, title);
    return id;
  }

  /** Fills a new class with all that another store knows of it. */
  async fill(id: string, from: Database): Promise<void> {
    const connection = await this.#connect(id);
    try {
      const tables = new PostgresDatabase(connection);
      await copyTables(from, tables);
      await freeClaimed(tables, 'jobs');
    } finally {
      await connection.close();
    }
  }

  /** How far a class is, and who grades it now. */
  async status(id: string): Promise<ClassStatus> {
    await this.#require(id);
    // Needs no connection more than it has: a server with many workers may have none left.
    return this.#shared.together(async (transaction) => {
      await transaction.run(`set local search_path to ${schemaOf(id)}`);
      return readStatus(transaction);
    });
  }

  /** Brings the tables of a class to today's form. Workers do not: they would lock out a teacher who has an older course. */
  async migrate(id: string): Promise<void> {
    if ((await this.#require(id)).tables === tablesVersion) return;
    await this.#changeTables(async (transaction) => {
      // Two commands may open an old class at once: the second finds it migrated.
      const sql = 'select tables from classes where id = ? and tables < ?';
      const old = await transaction.one(sql, id, tablesVersion);
      if (!old) return;
      await takeSteps(transaction, id, Number(old.tables));
      await transaction.run('update classes set tables = ? where id = ?', tablesVersion, id);
    });
  }

  /** Opens a class. Rejects with ClassInputError when there is none of this name, or when a newer course made it. */
  async open(id: string): Promise<ClassStore> {
    const connection = await this.#connect(id);
    const close = () => connection.close();
    return { ...this.#readWriteIn(id, connection), close };
  }

  /** Opens a copy of a class: nothing that happens in it counts. Workers take part in its grading. */
  async openCopy(id: string): Promise<ClassStore> {
    const entry = await this.#require(id);
    const copy = copyOf(id);
    await this.#delete(copy);
    await this.#make(copy, `${entry.title} (preview)`, (transaction) =>
      copyClass(transaction, schemaOf(id), schemaOf(copy)),
    );
    const connection = await this.#connect(copy);
    return {
      ...this.#readWriteIn(copy, connection),
      close: async () => {
        await connection.close();
        await keepGradings(this.#shared, schemaOf(copy), schemaOf(id));
        await this.#delete(copy);
      },
    };
  }

  /** Deletes a class with all that is known of its learners, also in the copy that a stopped preview left. */
  async remove(id: string): Promise<void> {
    await this.#delete(copyOf(id));
    await this.#delete(id);
  }

  async #delete(id: string): Promise<void> {
    await this.#changeTables(async (transaction) => {
      const sql = 'delete from classes where id = ?';
      if ((await transaction.run(sql, id)) === 0) return;
      // In the order in which workers use them.
      await transaction.run(`lock table ${tablesOf(id).jobs} in access exclusive mode`);
      await transaction.run(`drop schema ${schemaOf(id)} cascade`);
      await transaction.run(`lock table ${queueSchema}.job in access exclusive mode`);
      // pg-boss deletes only queues that are empty, and has no way to empty one that was worked on.
      await transaction.run(`delete from ${queueSchema}.job where name = ?`, id);
      await bossOn(transaction).deleteQueue(id);
    });
  }

  close(): Promise<void> {
    return this.#connection.close();
  }

  async #prepare(): Promise<void> {
    if (!(await this.#isPrepared())) await this.#connection.lend(makeSharedTables);
    await this.#boss.start();
  }

  /** Asked first, because to make what is there already needs the right to make it, and stops all workers for a moment. */
  async #isPrepared(): Promise<boolean> {
    const sql = `select to_regclass('${sharedSchema}.classes') is not null
      and to_regclass('${queueSchema}.job_next') is not null as is_prepared`;
    return (await this.#shared.one(sql))!.is_prepared as boolean;
  }

  #changeTables(work: (transaction: Transaction) => Promise<void>): Promise<void> {
    return this.#shared.together(async (transaction) => {
      await transaction.run(`select pg_advisory_xact_lock(${tablesLock})`);
      await work(transaction);
    });
  }

  async #make(
    id: string,
    title: string,
    fill: (transaction: Transaction) => Promise<void> = async () => {},
  ): Promise<void> {
    await this.#changeTables(async (transaction) => {
      const sql = 'insert into classes values (?, ?, ?, ?) on conflict do nothing';
      // Else this is a repetition, because the connection was lost before the answer came.
      if ((await transaction.run(sql, id, title, tablesVersion, Date.now())) === 0) return;
      await transaction.run(`create schema ${schemaOf(id)}`);
      await takeSteps(transaction, id, 0);
      await fill(transaction);
      // Last, because it locks what all classes share.
      await bossOn(transaction).createQueue(id);
    });
  }

  async #require(id: string): Promise<ClassEntry & { readonly tables: number }> {
    const row = await this.#shared.one('select * from classes where id = ?', id);
    if (!row) {
      const known = (await this.classes()).map((each) => each.id).join(', ');
      throw new ClassInputError(
        `The database ${this.address} has no class "${id}".`,
        known ? `Its classes are: ${known}.` : 'It has no classes yet.',
      );
    }
    const tables = Number(row.tables);
    if (tables <= tablesVersion) return { id, title: row.title as string, tables };
    throw new ClassInputError(
      `The class "${id}" was created by a newer version of the course.`,
      'Use that version or a newer one.',
    );
  }

  async #connect(id: string): Promise<Connection> {
    await this.#require(id);
    return this.#connection.within(schemaOf(id));
  }

  #readWriteIn(id: string, connection: Connection): Omit<ClassStore, 'close'> {
    const database = new PostgresDatabase(connection);
    return {
      book: new ClassBook(database),
      queue: new BossQueue(database, this.#boss, id),
      submissions: new DatabaseSubmissions(database),
    };
  }
}

/** Makes or changes the tables of a class that has `done` of the steps. */
async function takeSteps(transaction: Transaction, id: string, done: number): Promise<void> {
  await transaction.run(`set local search_path to ${schemaOf(id)}`);
  for (const step of classSteps.slice(done)) await transaction.executeSql(step);
  await transaction.run(`set local search_path to ${sharedSchema}`);
}

/** pg-boss with connections of ours. */
function bossOn(db: PgBoss.Db): PgBoss {
  // Classes are small, and are removed as a whole: nothing has to be looked after.
  return new PgBoss({ schema: queueSchema, db, supervise: false, schedule: false });
}

/** Makes what all classes share, unless somebody else does it at this moment. */
async function makeSharedTables(client: ClientBase): Promise<void> {
  // pg-boss has a transaction of its own, so the lock belongs to the connection. It ends with that, too.
  await client.query(`select pg_advisory_lock(${tablesLock})`);
  await client.query(`create schema if not exists ${sharedSchema}`);
  await client.query(sharedTables);
  await bossOn({ executeSql: (text, values) => client.query(text, values) }).start();
  // pg-boss sorts all messages of a queue to find the next one. With 50,000 submissions, that would keep the server busy.
  await client.query(`create index if not exists job_next
    on ${queueSchema}.job (name, priority desc, created_on, id) where state < 'active'`);
  await client.query(`select pg_advisory_unlock(${tablesLock})`);
}

function tablesOf(id: string): { readonly jobs: string; readonly works: string } {
  return { jobs: `${schemaOf(id)}.jobs`, works: `${schemaOf(id)}.works` };
}

function schemaOf(id: string): string {
  return `"class_${id}"`;
}

/** In which a regrade is tried. */
function copyOf(id: string): string {
  return `${id}-preview`;
}

function makeSlug(title: string): string {
  const words = title
    .normalize('NFKD')
    .toLowerCase()
    .match(/[a-z0-9]+/g) ?? ['class'];
  return words.join('-').slice(0, 30);
}
