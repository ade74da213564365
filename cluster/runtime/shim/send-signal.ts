import { processTable, treeOf } from './process-table.ts';

/** A negative number means a group of processes. What is already gone is no error. */
export function sendSignal(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // Already gone.
  }
}

/** Kills a process with all below it. Their groups, too: a shell can start the next program while the processes are listed. */
export function killTree(root: number): void {
  const [, ...below] = treeOf(root, processTable());
  // The root ends also where processes cannot be listed.
  for (const pid of [root, ...below.map((each) => each.pid)]) {
    sendSignal(-pid, 'SIGKILL');
    sendSignal(pid, 'SIGKILL');
  }
}
