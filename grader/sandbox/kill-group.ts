import type { ChildProcess } from 'node:child_process';

/** Kills a child that leads its own process group. bubblewrap takes everything inside down with itself. */
export function killGroup({ pid }: ChildProcess): void {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL');
  } catch {
    // Already gone.
  }
}
