import {
  closeSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  readSync,
  rmSync,
  statSync,
} from 'node:fs';
import { appendAtomically } from './append-atomically.ts';
import { renameSynced } from './rename-synced.ts';

/**
 * Another process took over the cluster's log, or its directory was deleted, so further writes
 * would never be read.
 */
export class LogLost extends Error {
  override readonly name = 'LogLost';
  constructor() {
    super('its directory was deleted or moved, or another process is running the cluster');
  }
}

/**
 * Opens a log for exclusive writing by replacing it with a copy. Any process that still has the old
 * file open then writes to an unlinked file, and finds out through `isLogLost` before it
 * acknowledges a write.
 */
export function claimLog(path: string): number {
  const old = openSync(path, 'a+', 0o600);
  try {
    const log = copyLog(old, path);
    closeSync(old);
    return log;
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (!['ENOSPC', 'EDQUOT'].includes(code)) throw error;
    // The disk is full, so keep the old file. It's writable again once there's space.
    ftruncateSync(old, readLines(old, 0).length);
    return old;
  }
}

function copyLog(old: number, path: string): number {
  const tempPath = `${path}.part`;
  rmSync(tempPath, { force: true });
  const log = openSync(tempPath, 'ax', 0o600);
  try {
    const copied = appendAtomically(log, readLines(old, 0));
    fsyncSync(log);
    renameSynced(tempPath, path);
    // Copy anything that was written in the meantime.
    appendAtomically(log, readLines(old, copied));
    return log;
  } catch (error) {
    closeSync(log);
    rmSync(tempPath, { force: true });
    throw error;
  }
}

/** Returns true if this open file is no longer the cluster's log. */
export function isLogLost(log: number, path: string): boolean {
  const { nlink, ino } = fstatSync(log);
  // Some file systems don't count links, so also check that the path points to another file.
  return nlink === 0 && statSync(path, { throwIfNoEntry: false })?.ino !== ino;
}

/**
 * Reads the complete lines after offset `from`. A crash may leave a partial last line, but that
 * write was never acknowledged.
 */
function readLines(file: number, from: number): Buffer {
  const bytes = Buffer.alloc(fstatSync(file).size - from);
  readSync(file, bytes, 0, bytes.length, from);
  return bytes.subarray(0, bytes.lastIndexOf('\n') + 1);
}
