import { listDescendants } from '../grader/sandbox/process-tree.ts';
import { Cgroup, sendSignal } from '../test/support/cgroup.ts';

/** Kills a process group's leader and all its descendants, including those that left the group. */
export function killProcessTree(leader: number): void {
  // Stop them all first. Otherwise a process could spawn new children while the others are being
  // killed.
  const stopped = new Set<number>();
  for (let pids = [leader]; pids.length > 0; pids = findNewDescendants(leader, stopped)) {
    for (const pid of pids) {
      sendSignal(pid, 'SIGSTOP');
      stopped.add(pid);
    }
  }
  for (const pid of [-leader, ...stopped]) sendSignal(pid, 'SIGKILL');
  Cgroup.closeAllOf(leader);
}

function findNewDescendants(leader: number, known: ReadonlySet<number>): number[] {
  return listDescendants(leader).filter((pid) => !known.has(pid));
}
