import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ClassData } from './class-data.ts';
import type { ClassStore } from './class-store.ts';
import type { Database } from './database.ts';
import { FileQueue } from './file-queue.ts';
import { SqliteDatabase } from './sqlite-database.ts';
import { StoreFile } from './store-file.ts';

/** Returns the path of the SQLite file in a class's output folder. */
export function getClassDbPath(out: string): string {
  return join(out, 'class.db');
}

/** Opens or creates the store in a class's output folder, as a single SQLite file. */
export function openFileStore(out: string, now: () => number = Date.now): ClassStore {
  mkdirSync(out, { recursive: true });
  const file = new StoreFile(getClassDbPath(out));
  return { ...createStoreParts(file, now), close: async () => file.close() };
}

/** Opens a temporary copy of the store, for a preview that doesn't affect any grades. */
export function openFileCopy(out: string, now: () => number = Date.now): ClassStore {
  const path = join(out, 'preview.db');
  removeDatabase(path);
  const original = new StoreFile(getClassDbPath(out));
  original.run('vacuum into ?', path);
  original.close();
  const file = new StoreFile(path);
  return {
    ...createStoreParts(file, now),
    async close() {
      mergeResults(file, getClassDbPath(out));
      file.close();
      removeDatabase(path);
    },
  };
}

/**
 * Moves a class's file to a self-contained backup once the class lives in PostgreSQL. Returns the
 * backup's path.
 */
export function archiveClassFile(out: string): string {
  const path = join(out, 'class-before-database.db');
  removeDatabase(path);
  const file = new StoreFile(getClassDbPath(out));
  file.run('vacuum into ?', path);
  file.close();
  removeDatabase(getClassDbPath(out));
  return path;
}

/** Opens a class's file for the duration of `read`. */
export async function withFileTables(
  out: string,
  read: (tables: Database) => Promise<void>,
): Promise<void> {
  const file = new StoreFile(getClassDbPath(out));
  try {
    await read(new SqliteDatabase(file));
  } finally {
    file.close();
  }
}

function createStoreParts(file: StoreFile, now: () => number): Pick<ClassStore, 'data' | 'queue'> {
  const database = new SqliteDatabase(file);
  return { data: new ClassData(database, now), queue: new FileQueue(database, now) };
}

/**
 * Saves a preview's grading results to the real store. That's safe, because a result doesn't count
 * until a student's work points to its job.
 */
function mergeResults(copy: StoreFile, originalPath: string): void {
  copy.run('attach ? as counting', originalPath);
  copy.run(`insert or replace into counting.jobs select * from main.jobs
    where state = 'done' and aside is null
      and not exists (select 1 from counting.works where job = main.jobs.id)`);
  copy.exec('detach counting');
}

/**
 * Deletes a database file along with the two files that SQLite keeps next to it while it's open.
 */
function removeDatabase(path: string): void {
  for (const suffix of ['', '-wal', '-shm']) rmSync(`${path}${suffix}`, { force: true });
}
