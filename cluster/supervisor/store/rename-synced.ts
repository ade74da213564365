import { closeSync, fsyncSync, openSync, renameSync } from 'node:fs';
import { dirname } from 'node:path';

/** Renames a file and waits until the rename is on disk. */
export function renameSynced(from: string, to: string): void {
  renameSync(from, to);
  const folder = openSync(dirname(to), 'r');
  try {
    fsyncSync(folder);
  } catch {
    // Some network drives can't fsync a directory.
  } finally {
    closeSync(folder);
  }
}
