import { listDescendants } from '../grader/sandbox/process-tree.ts';
import { ProcessGroup, signal } from './processor-time.ts';

/** Ends the leader of a process group with all that it has started, also what has left the group. */
export function endTree(leader: number): void {
  // Stopped first: what is killed one after the other could start more meanwhile.
  const stopped = new Set<number>();
  for (let found = [leader]; found.length > 0; found = findOthers(leader, stopped))
    for (const id of found) {
      signal(id, 'SIGSTOP');
      stopped.add(id);
    }
  for (const id of [-leader, ...stopped]) signal(id, 'SIGKILL');
  ProcessGroup.closeAllOf(leader);
}

function findOthers(leader: number, known: ReadonlySet<number>): number[] {
  return listDescendants(leader).filter((id) => !known.has(id));
}
