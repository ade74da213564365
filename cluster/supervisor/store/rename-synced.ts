import { closeSync, fsyncSync, openSync, renameSync } from 'node:fs';
import { dirname } from 'node:path';

/** Gives a file another name, and waits until this is on the disk. */
export function renameSynced(from: string, to: string): void {
  renameSync(from, to);
  const folder = openSync(dirname(to), 'r');
  try {
    fsyncSync(folder);
  } catch {
    // Some network drives know this only for files.
  } finally {
    closeSync(folder);
  }
}
