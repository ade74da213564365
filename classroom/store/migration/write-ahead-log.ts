// Earlier releases kept recent changes in a write-ahead log next to the class's file. If a folder is
// copied while it's open, and later copied again to the same place, the first copy's log stays
// behind. SQLite can't tell, and would replay it over the newer file.
import { closeSync, openSync, readFileSync, readSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createTempFolder, removeTempFolder } from '../../../platform/index.ts';
import { fileExists } from '../../inputs/common/file-errors.ts';
import { adjustmentTables } from '../adjustment-log.ts';
import { isDamaged, StoreFile } from '../store-file.ts';

/** The byte in a SQLite header that is 2 if the file uses a write-ahead log, and 1 otherwise. */
const writeVersionOffset = 18;

/** Returns whether opening the file would create or replay a log, even just to read it. */
export function hasLog(path: string): boolean {
  return usesLog(path) || fileExists(`${path}-wal`);
}

/** Copies a file without opening it, along with its log unless that's stale. */
export function copyWithLog(path: string, copy: string): void {
  copyFiles(path, copy, hasStaleLog(path) ? [''] : ['', '-wal']);
}

/** Returns whether the file's log is left over from an older state of the class. */
export function hasStaleLog(path: string): boolean {
  if (!fileExists(path) || !fileExists(`${path}-wal`)) return false;
  if (!usesLog(path)) return true;
  // Adjustments are only ever appended, so a log that belongs to the file can't take any away.
  return countAdjustments(path, ['']) > countAdjustments(path, ['', '-wal']);
}

/** Counts them in a copy of the files with these suffixes. Returns -1 if that copy is damaged. */
function countAdjustments(path: string, suffixes: readonly string[]): number {
  const folder = createTempFolder('course-log-');
  const copy = join(folder, 'class.db');
  let file: StoreFile | undefined;
  try {
    copyFiles(path, copy, suffixes);
    file = new StoreFile(copy, path);
    file.migrate();
    return adjustmentTables.reduce(
      (sum, table) => sum + file!.all(`select 1 from ${table}`).length,
      0,
    );
  } catch (error) {
    // With pages from two states of the class, tables can also be missing or exist twice.
    if (isDamaged(error) || (error as NodeJS.ErrnoException).code === 'SQLITE_ERROR') return -1;
    throw error;
  } finally {
    file?.close();
    removeTempFolder(folder);
  }
}

/** Unlike `copyFileSync`, this makes writable copies of read-only files. */
function copyFiles(path: string, copy: string, suffixes: readonly string[]): void {
  for (const suffix of suffixes.filter((one) => fileExists(path + one)))
    writeFileSync(copy + suffix, readFileSync(path + suffix));
}

function usesLog(path: string): boolean {
  const descriptor = openSync(path, 'r');
  const version = Buffer.alloc(1);
  readSync(descriptor, version, 0, 1, writeVersionOffset);
  closeSync(descriptor);
  return version[0] === 2;
}
