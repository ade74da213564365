import { randomBytes } from 'node:crypto';
import { courseVersion } from '../../../grader/index.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { ClassData } from '../class-data.ts';
import type { ClassStore } from '../class-store.ts';
import { copyTables } from '../copy-tables.ts';
import type { Database } from '../database.ts';
import { openTemporaryStore } from '../file-store.ts';
import { BossQueue } from './boss-queue.ts';
import { type ClassStatus, readStatus } from './class-status.ts';
import { Connection, type ConnectionSettings } from './connection.ts';
import { convertRows, copyClass, exportClass, releaseClaimedJobs } from './copy-class.ts';
import { PostgresDatabase, type Transaction } from './postgres-database.ts';
import { createQueue, deleteQueue, installQueueSchema } from './queue-schema.ts';
import { DatabaseSubmissions } from './submissions.ts';
import { authorsVersion, classMigrations, schemaVersion, sharedTables } from './tables.ts';

export interface ClassInfo {
  /** An id that's easy to type, such as `week-1-3f2a`. */
  readonly id: string;
  readonly title: string;
}

/** The schema of the table that all classes share. */
const sharedSchema = 'course';
/**
 * The advisory lock held while creating or dropping tables. Doing that concurrently deadlocks
 * PostgreSQL.
 */
const tablesLock = 7_331_001;

/**
 * A PostgreSQL database that holds classes of students, so that several machines can grade them.
 * Each class has its own schema and pg-boss job queue. The shared `classes` table lists them, and
 * its `tables` column is a class's schema version.
 */
export class ClassDatabase {
  readonly #connection: Connection;
  readonly #shared: PostgresDatabase;

  private constructor(connection: Connection) {
    this.#connection = connection;
    this.#shared = new PostgresDatabase(connection);
  }

  /** Connects and creates the shared tables if they're missing. Rejects with ClassInputError. */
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

  /** The connection URL without its password. */
  get address(): string {
    return this.#connection.address;
  }

  /** Returns all classes, oldest first, including preview copies. */
  async classes(): Promise<ClassInfo[]> {
    const sql = 'select id, title from classes order by begun_ms';
    return (await this.#shared.all(sql)) as unknown as ClassInfo[];
  }

  /** Returns the classes that have unfinished jobs. */
  async unfinishedClasses(): Promise<ClassInfo[]> {
    const unfinished: ClassInfo[] = [];
    for (const entry of await this.classes()) {
      const { jobs, works } = tablesOf(entry.id);
      const sql = `select 1 from ${jobs} as job where state <> 'done' and exists (select 1 from ${works} where job = job.id) limit 1`;
      const isUnfinished = await this.#shared.get(sql).catch(async (error: unknown) => {
        if (await this.has(entry.id)) throw error;
      });
      if (isUnfinished) unfinished.push(entry);
    }
    return unfinished;
  }

  /**
   * Checks whether a class exists. It can be deleted at any time, and a preview deletes its copy
   * when it's done.
   */
  async has(id: string): Promise<boolean> {
    return (await this.#shared.get('select 1 from classes where id = ?', id)) !== undefined;
  }

  /** Creates an empty class and returns its id. */
  async add(title: string): Promise<string> {
    const id = `${slugify(title)}-${randomBytes(2).toString('hex')}`;
    if (await this.has(id)) return this.add(title);
    await this.#create(id, title);
    return id;
  }

  /** Copies another store's data into a new class. */
  async importFrom(id: string, from: Database): Promise<void> {
    const connection = await this.#connect(id);
    try {
      const tables = new PostgresDatabase(connection);
      await copyTables(from, tables);
      await releaseClaimedJobs(tables, 'jobs');
    } finally {
      await connection.close();
    }
  }

  /** Returns a class's progress and who is grading it now. */
  status(id: string): Promise<ClassStatus> {
    return this.#inSchema(id, readStatus);
  }

  /** Reads a class's data without opening or migrating it. */
  read<T>(id: string, use: (data: ClassData) => Promise<T>): Promise<T> {
    return this.#inSchema(id, (database) => use(new ClassData(database)));
  }

  async #inSchema<T>(id: string, use: (database: Database) => Promise<T>): Promise<T> {
    await this.#require(id);
    // Reuse the shared connection, because a server with many workers may have none to spare.
    return this.#shared.transaction(async (transaction) => {
      await transaction.run(`set local search_path to ${schemaOf(id)}`);
      return use(transaction);
    });
  }

  /**
   * Migrates a class to the current schema. Workers never do this, since it would lock out a
   * teacher with an older version of the course.
   */
  async migrate(id: string): Promise<void> {
    if ((await this.#require(id)).tables === schemaVersion) return;
    await this.#changeTables(installQueueSchema);
    await this.#changeTables(async (transaction) => {
      // Check again under the lock, since another command may have just migrated the class.
      const sql = 'select tables from classes where id = ? and tables < ?';
      const old = await transaction.get(sql, id, schemaVersion);
      if (!old) return;
      await applyMigrations(transaction, id, Number(old.tables));
      await createQueue(transaction, id);
      await transaction.run('update classes set tables = ? where id = ?', schemaVersion, id);
    });
  }

  /**
   * Opens a class. Rejects with ClassInputError if it doesn't exist or was created by a newer
   * version of the course.
   */
  async open(id: string): Promise<ClassStore> {
    const connection = await this.#connect(id);
    const close = () => connection.close();
    return { ...this.#createStoreParts(id, connection), close };
  }

  /** Like `open`, but for reading only. A class with older tables is read from a migrated copy. */
  async openToRead(id: string): Promise<ClassStore> {
    const { tables } = await this.#require(id);
    const store = { ...(await this.open(id)), isReadOnly: true };
    if (tables === schemaVersion) return store;
    const copy = openTemporaryStore();
    const close = () => copy.close().finally(store.close);
    try {
      await this.#shared.transaction((from) => exportClass(from, schemaOf(id), copy.tables));
      return { ...store, data: copy.data, close };
    } catch (error) {
      await close();
      throw error;
    }
  }

  /**
   * Opens a temporary copy of a class, for a preview that doesn't affect any grades. Workers help
   * grade it.
   */
  async openCopy(id: string): Promise<ClassStore> {
    const entry = await this.#require(id);
    const copy = previewIdOf(id);
    await this.#delete(copy);
    await this.#create(copy, `${entry.title} (preview)`, (transaction) =>
      copyClass(transaction, schemaOf(id), schemaOf(copy)),
    );
    const connection = await this.#connect(copy);
    return {
      ...this.#createStoreParts(copy, connection),
      close: async () => {
        await connection.close();
        await this.#delete(copy);
      },
    };
  }

  /**
   * Deletes a class and all its student data, including any copy left by an interrupted preview.
   */
  async remove(id: string): Promise<void> {
    await this.#delete(previewIdOf(id));
    await this.#delete(id);
  }

  async #delete(id: string): Promise<void> {
    await this.#changeTables(async (transaction) => {
      const sql = 'delete from classes where id = ?';
      if ((await transaction.run(sql, id)) === 0) return;
      // Lock the tables in the same order as the workers do.
      await transaction.run(`lock table ${tablesOf(id).jobs} in access exclusive mode`);
      await transaction.run(`drop schema ${schemaOf(id)} cascade`);
      await deleteQueue(transaction, id);
    });
  }

  close(): Promise<void> {
    return this.#connection.close();
  }

  async #prepare(): Promise<void> {
    // Check first, because even `create … if not exists` needs the permission to create tables.
    const sql = `select to_regclass('${sharedSchema}.classes') as id`;
    if ((await this.#shared.get(sql))!.id) return;
    await this.#changeTables(async (transaction) => {
      await transaction.run(`create schema if not exists ${sharedSchema}`);
      await transaction.run(sharedTables);
      await installQueueSchema(transaction);
    });
  }

  #changeTables(callback: (transaction: Transaction) => Promise<void>): Promise<void> {
    return this.#shared.transaction(async (transaction) => {
      await transaction.run(`select pg_advisory_xact_lock(${tablesLock})`);
      await callback(transaction);
    });
  }

  async #create(
    id: string,
    title: string,
    populate: (transaction: Transaction) => Promise<void> = async () => {},
  ): Promise<void> {
    await this.#changeTables(installQueueSchema);
    await this.#changeTables(async (transaction) => {
      const sql = 'insert into classes values (?, ?, ?, ?) on conflict do nothing';
      // If the row exists, this is a retry after the connection dropped before the response
      // arrived.
      if ((await transaction.run(sql, id, title, schemaVersion, Date.now())) === 0) return;
      await transaction.run(`create schema ${schemaOf(id)}`);
      await applyMigrations(transaction, id, 0);
      await populate(transaction);
      await createQueue(transaction, id);
    });
  }

  async #require(id: string): Promise<ClassInfo & { readonly tables: number }> {
    const row = await this.#shared.get('select * from classes where id = ?', id);
    if (!row) {
      const existingIds = (await this.classes()).map((each) => each.id).join(', ');
      throw new ClassInputError(
        `The database ${this.address} has no class "${id}".`,
        existingIds ? `Its classes are: ${existingIds}.` : 'It has no classes yet.',
      );
    }
    const tables = Number(row.tables);
    if (tables <= schemaVersion) return { id, title: row.title as string, tables };
    throw new ClassInputError(
      `The class "${id}" was created by a newer version of the course.`,
      `You're running ${courseVersion}, so upgrade the course.`,
    );
  }

  async #connect(id: string): Promise<Connection> {
    await this.#require(id);
    return this.#connection.withSchema(schemaOf(id));
  }

  #createStoreParts(id: string, connection: Connection): Omit<ClassStore, 'close'> {
    const database = new PostgresDatabase(connection);
    return {
      data: new ClassData(database),
      queue: new BossQueue(database, id),
      submissions: new DatabaseSubmissions(database),
    };
  }
}

/** Applies a class's pending migrations. `applied` is the number it already has. */
async function applyMigrations(
  transaction: Transaction,
  id: string,
  applied: number,
): Promise<void> {
  await transaction.run(`set local search_path to ${schemaOf(id)}`);
  for (const migration of classMigrations.slice(applied)) await transaction.executeSql(migration);
  if (applied > 0 && applied < authorsVersion) await convertRows(transaction);
  await transaction.run(`set local search_path to ${sharedSchema}`);
}

function tablesOf(id: string): { readonly jobs: string; readonly works: string } {
  return { jobs: `${schemaOf(id)}.jobs`, works: `${schemaOf(id)}.works` };
}

function schemaOf(id: string): string {
  return `"class_${id}"`;
}

/** Returns the id of the copy in which a regrade is previewed. */
function previewIdOf(id: string): string {
  return `${id}-preview`;
}

function slugify(title: string): string {
  const words = title
    .normalize('NFKD')
    .toLowerCase()
    .match(/[a-z0-9]+/g) ?? ['class'];
  return words.join('-').slice(0, 30);
}
