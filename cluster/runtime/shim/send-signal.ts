import { getProcessTree, listProcesses } from './process-table.ts';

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
