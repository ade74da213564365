import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { createTempFolder, removeTempFolder } from '../../platform/index.ts';
import { ClassInputError } from '../inputs/common/class-input-error.ts';
import { createPrivateFolder } from '../inputs/common/private-files.ts';
import { ClassData } from './class-data.ts';
import type { ClassStore } from './class-store.ts';
import type { Database } from './database.ts';
import { FileQueue } from './file-queue.ts';
import { copyWithLog, hasLog, hasStaleLog } from './migration/write-ahead-log.ts';
import { SqliteDatabase } from './sqlite-database.ts';
import { isDamaged, StoreFile } from './store-file.ts';

/** A store in a SQLite file. */
export interface FileStore extends ClassStore {
  readonly tables: Database;
  /**
   * Settles once an older release's class has been migrated. All statements wait for that. If it
   * rejects, the file is unchanged and closed.
   */
  readonly migrated: Promise<void>;
}

/** Returns the path of the SQLite file in a class's output folder. */
export function getClassDbPath(out: string): string {
  return join(out, 'class.db');
}

/** Opens or creates the store in a class's output folder. Throws ClassInputError. */
export function openFileStore(out: string, now: () => number = Date.now): FileStore {
  createPrivateFolder(out);
  const path = getClassDbPath(out);
  if (hasStaleLog(path)) renameSync(`${path}-wal`, `${path}-wal.stale`);
  return explainErrors(path, () => openFile(path, path, now));
}

/**
 * Opens a temporary copy of the store, which leaves the folder exactly as it is. Throws
 * ClassInputError.
 */
export function openFileCopy(out: string, now: () => number = Date.now): FileStore {
  const path = getClassDbPath(out);
  return explainErrors(path, () => openTemporaryStore(now, (copy) => copyFile(path, copy), path));
}

/** Opens a store that's deleted when it's closed. It's empty, unless `create` writes its file. */
export function openTemporaryStore(
  now: () => number = Date.now,
  create?: (path: string) => void,
  name?: string,
): FileStore {
  const folder = createTempFolder('course-class-');
  const remove = () => removeTempFolder(folder);
  try {
    const path = getClassDbPath(folder);
    create?.(path);
    const store = openFile(path, name ?? path, now);
    return { ...store, close: () => store.close().finally(remove) };
  } catch (error) {
    remove();
    throw error;
  }
}

/**
 * Moves a class's file to a self-contained backup once the class lives in PostgreSQL. Returns the
 * backup's path.
 */
export async function archiveClassFile(out: string): Promise<string> {
  const path = join(out, 'class-before-database.db');
  removeDatabase(path);
  const copy = openFileCopy(out);
  await copy.migrated.then(() => copy.tables.run('vacuum into ?', path)).finally(copy.close);
  removeDatabase(getClassDbPath(out));
  return path;
}

function openFile(path: string, name: string, now: () => number): FileStore {
  const file = new StoreFile(path, name);
  const tables = new SqliteDatabase(file);
  let migrated = Promise.resolve();
  let isOlder = false;
  try {
    file.configure();
    isOlder = file.predatesAuthors();
    if (isOlder) migrated = migrateWithRows(file, tables, name);
    else file.migrate();
  } catch (error) {
    file.close();
    throw error;
  }
  const data = new ClassData(tables, now);
  const queue = new FileQueue(tables, now);
  // A failed migration has closed the file already.
  const close = () =>
    migrated.then(
      () => file.close(),
      () => {},
    );
  return { tables, data, queue, migrated, isOlder, close };
}

async function migrateWithRows(file: StoreFile, tables: Database, name: string): Promise<void> {
  try {
    await tables.transaction(async (transaction) => {
      // Check again inside the transaction, since another command may have just migrated the store.
      const isOlder = file.predatesAuthors();
      file.applyMigrations();
      if (!isOlder) return;
      const { addAuthors } = await import('./migration/add-authors.ts');
      await addAuthors(transaction);
    });
  } catch (error) {
    file.close();
    throw explainError(name, error);
  }
}

function copyFile(path: string, copy: string): void {
  if (hasLog(path)) {
    copyWithLog(path, copy);
    return;
  }
  const original = new StoreFile(path);
  try {
    original.switchToRollbackJournal();
    original.run('vacuum into ?', copy);
  } finally {
    original.close();
  }
}

function explainErrors(path: string, open: () => FileStore): FileStore {
  try {
    return open();
  } catch (error) {
    throw explainError(path, error);
  }
}

function explainError(path: string, error: unknown): unknown {
  if (!isDamaged(error)) return error;
  return new ClassInputError(
    `${path} is damaged: ${(error as Error).message}.`,
    'If this folder is a copy, make a new one. Otherwise, restore the file from a backup, or grade into a new --out folder.',
  );
}

/** Deletes a database file along with the files that SQLite keeps next to it. */
function removeDatabase(path: string): void {
  for (const suffix of ['', '-journal', '-wal', '-shm'])
    rmSync(`${path}${suffix}`, { force: true });
}
