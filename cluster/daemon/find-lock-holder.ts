import type { ClusterFolder } from './cluster-folder.ts';
import { sendControlRequest } from './control/control-client.ts';
import { sendFileSignal } from './file-signal.ts';
import { findUnlockedDaemon } from './find-unlocked-daemon.ts';
import { isAlive } from './is-alive.ts';
import {
  isInSamePidNamespace,
  type LockInfo,
  parseLockFile,
  readLockFile,
  removeStaleLock,
} from './lock-file.ts';
import type { LockHolder } from './lock-holder.ts';
import { getControlSocketPath, isListening, removeRunFolder } from './running-record.ts';

/**
 * Finds the daemon that holds the cluster's lock, or returns undefined if there is none. Removes
 * the stale lock and sockets of a daemon that was killed.
 */
export async function findLockHolder(folder: ClusterFolder): Promise<LockHolder | undefined> {
  const lockText = readLockFile(folder);
  if (lockText === undefined) return findUnlockedDaemon(folder);
  const lock = parseLockFile(folder, lockText);
  const holder = lock && (await findLiveHolder(folder, lock));
  if (!holder) removeStaleLock(folder, lockText);
  return holder;
}

async function findLiveHolder(
  folder: ClusterFolder,
  lock: LockInfo,
): Promise<LockHolder | undefined> {
  const socket = getControlSocketPath(lock);
  if (await isListening(socket, folder.lockFile)) return createLockHolder(folder, lock, true);
  const mayBeAlive = !isInSamePidNamespace(lock) || isAlive(lock.pid);
  // The daemon's socket may have been deleted. It recreates the socket before it acknowledges the
  // ping.
  if (mayBeAlive && (await sendFileSignal(folder, 'knock')))
    return createLockHolder(folder, lock, await isListening(socket, folder.lockFile));
  removeRunFolder(lock.runFolder);
  return undefined;
}

function createLockHolder(folder: ClusterFolder, lock: LockInfo, isReachable: boolean): LockHolder {
  const { pid, host } = lock;
  const isLocal = isInSamePidNamespace(lock);
  const lockText = readLockFile(folder);
  return {
    isReachable,
    unreachableReason: `Your cluster is running in another container or on another computer (${host}) that shares this directory.`,
    isAlive: () => (isLocal ? isAlive(pid) : readLockFile(folder) === lockText),
    stop: (options) =>
      isReachable
        ? sendControlRequest(getControlSocketPath(lock), { ask: 'stop', ...options })
        : sendFileSignal(folder, 'stop').then(() => null),
    kill: () => {
      if (isLocal) process.kill(pid, 'SIGKILL');
    },
  };
}
