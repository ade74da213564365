import { mkdirSync, rmSync } from 'node:fs';
import { MachineFault } from '../../grader/index.ts';
import type { ClusterFolder } from './cluster-folder.ts';
import { acknowledgeFileSignal, readFileSignals } from './file-signal.ts';
import { findLockHolder } from './find-lock-holder.ts';
import { readLockFile, writeLockFile } from './lock-file.ts';
import type { StopOptions } from './lock-holder.ts';
import { createRunFolder } from './run-folder.ts';
import { removeRunFolder } from './running-record.ts';

/** The exclusive right to run or delete a workspace's cluster. Two processes would corrupt its state. */
export interface ClusterLock {
  /** The directory for sockets and Pod files. */
  readonly runFolder: string;
  /** Called once a second. */
  onPoll: () => void;
  /**
   * Called when the cluster must stop: its directory is gone, another process has taken the lock,
   * or a client has requested a stop through a signal file.
   */
  onStop: (options: StopOptions) => void;
  /** Checks now for a reason to stop, instead of at the next interval. */
  poll(): void;
  /** Releases the lock and removes the run directory. */
  release(): void;
}

const pollIntervalMs = 1000;

/**
 * Acquires the lock and cleans up after a process that was killed. Rejects while another process
 * holds the lock.
 */
export async function acquireClusterLock(folder: ClusterFolder): Promise<ClusterLock> {
  if (await findLockHolder(folder)) throw lockHeldError();
  const runFolder = await createRunFolder();
  if (!writeLockFile(folder, runFolder)) {
    removeRunFolder(runFolder);
    throw lockHeldError();
  }
  rmSync(folder.running, { force: true });
  return monitorLock(folder, runFolder);
}

/** Changes a stopped cluster's files, so that no daemon can start meanwhile. Keep `action` short. */
export async function withClusterLock(folder: ClusterFolder, action: () => void): Promise<void> {
  mkdirSync(folder.path, { recursive: true, mode: 0o700 });
  const lock = await acquireClusterLock(folder);
  try {
    action();
  } finally {
    lock.release();
  }
}

function monitorLock(folder: ClusterFolder, runFolder: string): ClusterLock {
  const text = readLockFile(folder);
  const lock: ClusterLock = {
    runFolder,
    onPoll: () => {},
    onStop: () => process.exit(1),
    poll: () => pollLock(folder, text, lock),
    release() {
      clearInterval(pollTimer);
      removeRunFolder(runFolder);
      if (readLockFile(folder) === text) rmSync(folder.lockFile, { force: true });
    },
  };
  const pollTimer = setInterval(lock.poll, pollIntervalMs).unref();
  return lock;
}

function pollLock(folder: ClusterFolder, text: string | undefined, lock: ClusterLock): void {
  try {
    // Another daemon may already be using the same files.
    if (readLockFile(folder) !== text) return void lock.onStop({ force: true });
    lock.onPoll();
    for (const signal of readFileSignals(folder)) {
      acknowledgeFileSignal(folder, signal);
      if (signal === 'stop') lock.onStop({});
    }
  } catch {
    // The disk is full or unresponsive. The next poll will try again.
  }
}

function lockHeldError(): MachineFault {
  return new MachineFault(
    'Another command is starting, stopping or deleting your cluster right now.',
    'Try again in a few seconds.',
  );
}
