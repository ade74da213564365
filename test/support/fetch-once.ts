import {
  existsSync,
  mkdirSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

// How often the lock holder sends a heartbeat, and how long until a silent lock counts as stale.
const heartbeatMs = 1000;
const staleLockMs = 15_000;

/**
 * Creates a directory atomically: `fill` populates a temporary one, which is then renamed. If
 * several processes want the same directory, one fills it while the others wait.
 */
export async function fetchOnce(
  folder: string,
  fill: (tempDir: string) => Promise<void>,
): Promise<void> {
  mkdirSync(dirname(folder), { recursive: true });
  const lock = `${folder}.lock`;
  while (!tryLock(lock)) await pause(heartbeatMs / 5);
  const heartbeat = setInterval(() => utimesSync(lock, new Date(), new Date()), heartbeatMs);
  try {
    if (!existsSync(folder)) await fillAtomically(folder, fill);
  } finally {
    clearInterval(heartbeat);
    rmSync(lock, { force: true });
  }
}

async function fillAtomically(
  folder: string,
  fill: (tempDir: string) => Promise<void>,
): Promise<void> {
  const tempDir = `${folder}.part`;
  // Remove leftovers from an interrupted attempt.
  rmSync(tempDir, { recursive: true, force: true });
  mkdirSync(tempDir);
  await fill(tempDir);
  renameSync(tempDir, folder);
}

/** Returns false while another process holds the lock. Removes a stale lock. */
function tryLock(path: string): boolean {
  try {
    writeFileSync(path, '', { flag: 'wx' });
    return true;
  } catch {
    const heartbeat = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
    if (Date.now() - heartbeat > staleLockMs) rmSync(path, { force: true });
    return false;
  }
}
