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

/** Another program has taken the log of a cluster, or its folder was deleted: what is written here, nobody reads again. */
export class LogLost extends Error {
  override readonly name = 'LogLost';
  constructor() {
    super('its directory was deleted or moved, or another process is running the cluster');
  }
}

/**
 * Opens a log to write on, so that nobody else can: it becomes a new file, and a program that still has the old one writes
 * where nobody reads. `isLost` tells that program so before it says that something is written.
 */
export function takeLog(path: string): number {
  const old = openSync(path, 'a+', 0o600);
  try {
    const log = copyLog(old, path);
    closeSync(old);
    return log;
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (!['ENOSPC', 'EDQUOT'].includes(code)) throw error;
    // It can still be written on when there is room again.
    ftruncateSync(old, readLines(old, 0).length);
    return old;
  }
}

function copyLog(old: number, path: string): number {
  const fresh = `${path}.part`;
  rmSync(fresh, { force: true });
  const log = openSync(fresh, 'ax', 0o600);
  try {
    const copied = appendAtomically(log, readLines(old, 0));
    fsyncSync(log);
    renameSynced(fresh, path);
    // What was written meanwhile.
    appendAtomically(log, readLines(old, copied));
    return log;
  } catch (error) {
    closeSync(log);
    rmSync(fresh, { force: true });
    throw error;
  }
}

/** Whether this file is not the cluster's log any more. */
export function isLost(log: number, path: string): boolean {
  const { nlink, ino } = fstatSync(log);
  // Some disks count no names, so the path must lead elsewhere, too.
  return nlink === 0 && statSync(path, { throwIfNoEntry: false })?.ino !== ino;
}

/** What stands behind `from`. A crash can leave a part of a line at the end: nobody was told that it is written. */
function readLines(file: number, from: number): Buffer {
  const bytes = Buffer.alloc(fstatSync(file).size - from);
  readSync(file, bytes, 0, bytes.length, from);
  return bytes.subarray(0, bytes.lastIndexOf('\n') + 1);
}
