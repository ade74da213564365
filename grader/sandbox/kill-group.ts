import type { ChildProcess } from 'node:child_process';
import { listDescendants } from './process-tree.ts';

/**
 * Kills a child that leads its own process group, along with its descendants. Those are killed
 * individually, because during bubblewrap's startup its inner process has already left the group
 * but doesn't die with its parent yet.
 */
export function killGroup({ pid, exitCode, signalCode }: ChildProcess): void {
  if (pid === undefined) return;
  // If the child has exited, its pid may have been reused.
  if (exitCode === null && signalCode === null) {
    // Stop the group first, so it can't spawn anything after we list the descendants.
    sendSignal(-pid, 'SIGSTOP');
    for (const descendant of listDescendants(pid)) sendSignal(descendant, 'SIGKILL');
  }
  sendSignal(-pid, 'SIGKILL');
}

function sendSignal(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // Already exited.
  }
}
