import { existsSync, readdirSync, readlinkSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterFolder } from './cluster-folder.ts';
import { sendControlRequest } from './control/control-client.ts';
import { isAlive } from './is-alive.ts';
import type { LockHolder } from './lock-holder.ts';
import {
  getControlSocketPath,
  isListening,
  readRunningRecord,
  removeRunFolder,
} from './running-record.ts';

/**
 * Finds a daemon whose lock file has been deleted, by its running record. Its run directory may be
 * gone too, and a copied workspace has the same record, so the process's open files show which
 * cluster it's really running.
 */
export async function findUnlockedDaemon(folder: ClusterFolder): Promise<LockHolder | undefined> {
  const record = readRunningRecord(folder);
  if (!record) return undefined;
  const { pid, runFolder } = record;
  const socket = getControlSocketPath(record);
  const isReachable = await isListening(socket, folder.running);
  if (!(hasOpenFileIn(pid, folder.state) ?? isReachable)) {
    if (!isReachable) removeRunFolder(runFolder);
    return undefined;
  }
  return {
    isReachable,
    unreachableReason: `Your cluster is running as process ${pid}, but commands can't reach it because its directory ${runFolder} was deleted.`,
    isAlive: () => isAlive(pid),
    stop: async (options) => {
      if (isReachable) return sendControlRequest(socket, { ask: 'stop', ...options });
      process.kill(pid, 'SIGTERM');
      return null;
    },
    kill: () => process.kill(pid, 'SIGKILL'),
  };
}

/**
 * Returns whether the process has a file open in this directory, or undefined if the platform can't
 * tell.
 */
function hasOpenFileIn(pid: number, folder: string): boolean | undefined {
  if (process.platform !== 'linux' || !existsSync(folder)) return undefined;
  try {
    const realPath = `${realpathSync(folder)}/`;
    const fdDirectory = `/proc/${pid}/fd`;
    return readdirSync(fdDirectory).some((name) =>
      linkPointsInto(join(fdDirectory, name), realPath),
    );
  } catch {
    return false;
  }
}

/**
 * Returns false if the link can't be read: the process may have closed the file since it was
 * listed.
 */
function linkPointsInto(link: string, folder: string): boolean {
  try {
    return readlinkSync(link).startsWith(folder);
  } catch {
    return false;
  }
}
