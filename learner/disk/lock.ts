import { createHash, randomUUID } from 'node:crypto';
import { lstatSync, readFileSync, readlinkSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { sleep } from '../../platform/index.ts';
import { unlessMissing } from './disk-errors.ts';

/** How often to poll a lock that is held. */
const pollIntervalMs = 5;
/**
 * How many polls may see the same holder before it's presumed dead. That's 5 s, while work under a
 * lock takes milliseconds.
 */
const maxPollsPerHolder = 1000;

/**
 * Runs `action` while holding the cross-process lock at `path`, waiting for it if necessary. A lock
 * left by a killed process is broken automatically.
 */
export function withLock<T>(path: string, action: () => T): T {
  const holderId = acquire(path);
  try {
    return action();
  } finally {
    if (readHolder(path) === holderId) rmSync(path, { force: true });
  }
}

function acquire(path: string): string {
  const holderId = `${process.pid} ${randomUUID()} ${hostname()}`;
  let lastHolder = '';
  for (let polls = 0; !tryAcquire(path, holderId); polls++) {
    const holder = readHolder(path);
    if (holder === undefined) continue;
    if (holder !== lastHolder) polls = 0;
    lastHolder = holder;
    if (isDead(holder) || polls > maxPollsPerHolder) breakLock(path, holder);
    else sleep(pollIntervalMs);
  }
  return holderId;
}

/**
 * Tries to create the lock as a dangling symlink whose target is the holder's id. That sets the
 * lock and its holder in one atomic step.
 */
function tryAcquire(path: string, holderId: string): boolean {
  try {
    symlinkSync(holderId, path);
    return true;
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST') return false;
    if (code === 'ENOENT' || code === 'EACCES' || code === 'EROFS') throw error;
    return tryAcquireWithFile(path, holderId);
  }
}

/** The fallback for file systems without symbolic links (exFAT, some network shares). */
function tryAcquireWithFile(path: string, holderId: string): boolean {
  try {
    writeFileSync(path, holderId, { flag: 'wx' });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  }
}

/**
 * Removes a dead holder's lock. If two processes both did this, the second could remove the first
 * one's new lock, so the removal takes a lock of its own, named after the dead holder. Holder ids
 * are never reused.
 */
export function breakLock(path: string, holder: string): void {
  const holderHash = createHash('sha256').update(holder).digest('hex').slice(0, 12);
  withLock(`${path}.${holderHash}`, () => {
    if (readHolder(path) === holder) rmSync(path, { force: true });
  });
}

/** Returns the holder's id, or undefined if the lock is free. */
function readHolder(path: string): string | undefined {
  return unlessMissing(() => {
    const isLink = lstatSync(path).isSymbolicLink();
    return isLink ? readlinkSync(path) : readFileSync(path, 'utf8');
  }, undefined);
}

function isDead(holder: string): boolean {
  const [pid, , host] = holder.split(' ');
  if (!pid || host !== hostname()) return false;
  try {
    process.kill(Number(pid), 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ESRCH';
  }
}
