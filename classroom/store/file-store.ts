import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ClassBook } from './class-book.ts';
import type { ClassStore } from './class-store.ts';
import type { Database } from './database.ts';
import { FileQueue } from './file-queue.ts';
import { SqliteDatabase } from './sqlite-database.ts';
import { StoreFile } from './store-file.ts';

/** The file in a class's output folder. */
export function classFile(out: string): string {
  return join(out, 'class.db');
}

/** Opens or makes the store in the class's output folder: one SQLite file. */
export function openFileStore(out: string, now: () => number = Date.now): ClassStore {
  mkdirSync(out, { recursive: true });
  const file = new StoreFile(classFile(out));
  return { ...readWriteIn(file, now), close: async () => file.close() };
}

/** Opens a copy of the store beside it: nothing that happens in it counts. */
export function openFileCopy(out: string, now: () => number = Date.now): ClassStore {
  const path = join(out, 'preview.db');
  removeDatabase(path);
  const counting = new StoreFile(classFile(out));
  counting.run('vacuum into ?', path);
  counting.close();
  const file = new StoreFile(path);
  return {
    ...readWriteIn(file, now),
    async close() {
      keepGradings(file, classFile(out));
      file.close();
      removeDatabase(path);
    },
  };
}

/** Puts a class's file aside under another name, complete, because the class is kept elsewhere now. Gives its path. */
export function putFileAside(out: string): string {
  const path = join(out, 'class-before-database.db');
  removeDatabase(path);
  const file = new StoreFile(classFile(out));
  file.run('vacuum into ?', path);
  file.close();
  removeDatabase(classFile(out));
  return path;
}

/** Lends the tables of a class's file to `read`, and closes it. */
export async function readFileTables(
  out: string,
  read: (tables: Database) => Promise<void>,
): Promise<void> {
  const file = new StoreFile(classFile(out));
  try {
    await read(new SqliteDatabase(file));
  } finally {
    file.close();
  }
}

function readWriteIn(file: StoreFile, now: () => number): Pick<ClassStore, 'book' | 'queue'> {
  const database = new SqliteDatabase(file);
  return { book: new ClassBook(database, now), queue: new FileQueue(database, now) };
}

/**
 * The gradings of a copy are kept for the store that counts: they are verdicts on files, and count for nobody there until the
 * work of a learner points to them.
 */
function keepGradings(copy: StoreFile, counting: string): void {
  copy.run('attach ? as counting', counting);
  copy.run(`insert or replace into counting.jobs select * from main.jobs
    where state = 'done' and aside is null
      and not exists (select 1 from counting.works where job = main.jobs.id)`);
  copy.exec('detach counting');
}

/** SQLite keeps two more files beside a database that is open. */
function removeDatabase(path: string): void {
  for (const ending of ['', '-wal', '-shm']) rmSync(`${path}${ending}`, { force: true });
}
