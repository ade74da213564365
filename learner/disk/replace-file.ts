import { readdirSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { type FileData, writeAtomically } from '../../platform/atomic-write.ts';
import { ensureOwnedDir, getOwnerForNewFile } from './owner.ts';

/**
 * Atomically replaces a file that the course manages, and removes temporary files left by killed
 * writers. The caller must hold the file's lock, so that no one else is writing it.
 */
export function replaceManagedFile(path: string, text: string): void {
  for (const tempFile of findStaleTempFiles(path)) rmSync(tempFile, { force: true });
  replaceFile(path, text);
}

/**
 * Atomically writes a file, creating its directory if necessary. It leaves `<file>.<number>` alone,
 * which may be a learner's backup.
 */
export function replaceFile(path: string, data: FileData, { fsync = true } = {}): void {
  ensureOwnedDir(dirname(path));
  writeAtomically(path, data, { fsync, chown: getOwnerForNewFile(path) });
}

/** write-file-atomic names its temporary files `<file>.<number>`. */
function findStaleTempFiles(path: string): string[] {
  const prefix = `${basename(path)}.`;
  return readdirSync(dirname(path))
    .filter((name) => name.startsWith(prefix) && /^\d+$/.test(name.slice(prefix.length)))
    .map((name) => join(dirname(path), name));
}
