import { chmodSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import writeFileAtomic from 'write-file-atomic';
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
export function replaceFile(path: string, text: string | Uint8Array, { fsync = true } = {}): void {
  ensureOwnedDir(dirname(path));
  // On a nearly full disk, the library would write part of the text and report success.
  const tmpfileCreated = (tempFile: string): void => {
    if (!(statSync(tempFile).mode & 0o200)) chmodSync(tempFile, 0o600);
    writeFileSync(tempFile, text);
  };
  writeFileAtomic.sync(path, '', { fsync, tmpfileCreated, chown: getOwnerForNewFile(path) });
}

/** write-file-atomic names its temporary files `<file>.<number>`. */
function findStaleTempFiles(path: string): string[] {
  const prefix = `${basename(path)}.`;
  return readdirSync(dirname(path))
    .filter((name) => name.startsWith(prefix) && /^\d+$/.test(name.slice(prefix.length)))
    .map((name) => join(dirname(path), name));
}
