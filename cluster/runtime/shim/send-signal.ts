import { statSync } from 'node:fs';
import { getProcessTree, listProcesses, readEnvironment } from './process-table.ts';

/**
 * Marks the processes of a container that isn't isolated, even after they've left its process tree.
 * A container's token starts with its Pod's, which is random.
 */
export const tokenVariable = 'COURSE_CONTAINER_TOKEN';

/**
 * Sends a signal, ignoring processes that are already gone. A negative PID means a process group.
 */
export function sendSignal(pid: number, signal: NodeJS.Signals | number): void {
  try {
    process.kill(pid, signal);
  } catch {
    // Already gone.
  }
}

/**
 * Kills a process and its descendants. Also kills their process groups, because a shell may start
 * another program while we list processes.
 */
export function killTree(root: number): void {
  const [, ...descendants] = getProcessTree(root, listProcesses());
  // Always kill the root, even where processes can't be listed.
  for (const pid of [root, ...descendants.map((each) => each.pid)]) {
    sendSignal(-pid, 'SIGKILL');
    sendSignal(pid, 'SIGKILL');
  }
}

/**
 * Kills every process that has this directory as its root. Linux does that when a container's PID 1
 * exits, but a container that shares a PID namespace has none.
 */
export function killInRoot(path: string): void {
  const root = identify(path);
  if (root) killMatching((pid) => identify(`/proc/${pid}/root`) === root);
}

/** Kills every process whose environment has the token of this container or Pod. */
export function killByToken(token: string): void {
  const prefix = `${tokenVariable}=${token}`;
  killMatching((pid) => readEnvironment(pid).some((each) => each.startsWith(prefix)));
}

function killMatching(matches: (pid: number) => boolean): void {
  const killed = new Set<number>();
  // A process may start another one while we list them.
  for (let previousSize = -1; killed.size > previousSize;) {
    previousSize = killed.size;
    for (const { pid } of listProcesses()) {
      if (!matches(pid)) continue;
      sendSignal(pid, 'SIGKILL');
      killed.add(pid);
    }
  }
}

function identify(path: string): string | undefined {
  try {
    const { dev, ino } = statSync(path, { bigint: true });
    return `${dev}:${ino}`;
  } catch {
    // The process has exited in the meantime.
    return undefined;
  }
}
