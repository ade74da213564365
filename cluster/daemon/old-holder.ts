import { existsSync, readdirSync, readlinkSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterFolder } from './cluster-folder.ts';
import { askControl } from './control/control-client.ts';
import type { Holder } from './holder.ts';
import { isAlive } from './is-alive.ts';
import { controlSocket, isHeard, readRecord, removeRunFolder } from './running-record.ts';

/**
 * The same for a cluster that an older course has started. It notes only the folder with its sockets, which can be gone, and a copy
 * of the workspace has the same note. So the files that its process has open say whose cluster it runs.
 */
export async function findOldHolder(
  folder: ClusterFolder,
  runFolder: string,
): Promise<Holder | undefined> {
  const pid = readRecord(folder)?.pid;
  const socket = controlSocket({ runFolder });
  const hears = await isHeard(socket, folder.running);
  const starts = !hears && (await isHeard(join(runFolder, 'life'), folder.claim));
  const holds = pid === undefined ? undefined : hasOpen(pid, folder.state);
  if (!(holds ?? hears) && !starts) {
    if (!hears) removeRunFolder(runFolder);
    return undefined;
  }
  return {
    hears,
    outOfReach: `Your cluster is running as process ${pid}, but commands can't reach it because its directory ${runFolder} was deleted.`,
    lives: () => pid !== undefined && isAlive(pid),
    stop: async () => {
      if (hears) await askControl(socket, { ask: 'stop' });
      else if (pid !== undefined) process.kill(pid, 'SIGTERM');
    },
    kill: () => {
      if (pid !== undefined) process.kill(pid, 'SIGKILL');
    },
  };
}

/** Whether a process has a file of this folder open. Undefined where the system does not tell. */
function hasOpen(pid: number, folder: string): boolean | undefined {
  if (process.platform !== 'linux' || !existsSync(folder)) return undefined;
  try {
    const real = `${realpathSync(folder)}/`;
    const files = `/proc/${pid}/fd`;
    return readdirSync(files).some((name) => leadsInto(join(files, name), real));
  } catch {
    return false;
  }
}

/** A process closes files all the time, so one that was listed can be gone. */
function leadsInto(link: string, folder: string): boolean {
  try {
    return readlinkSync(link).startsWith(folder);
  } catch {
    return false;
  }
}
