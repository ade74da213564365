// Many entrypoint scripts switch to another user and then run themselves again. Where that switch
// only pretends to work (see `rootfs/fake-root-filter.ts`), they'd go on forever in a Running Pod.
import { getProcessTree, listProcesses, type ProcessEntry, readStat } from './process-table.ts';

const intervalMs = 200;
/** Such a script loops from the start, so a container that has settled is left alone. */
const watchMs = 60_000;
/** Far more programs than a real entrypoint runs in one process, or nests in each other. */
const maxRounds = 30;
/** The position of `startstack` in `readStat`. Linux picks a new one for each program. */
const stackField = 25;

export const entrypointLoopMessage =
  "the image's entrypoint keeps running itself, probably to become another user. A container here can't change its user, so set securityContext.runAsUser to that user's ID";

/** Calls `onLoop` if a process or its descendants loop like this. Returns a function that stops watching. */
export function watchEntrypoint(root: number, onLoop: () => void): () => void {
  /** The stack addresses seen in each process. */
  const stacks = new Map<number, Set<string>>();
  const hasLooped = ({ pid }: ProcessEntry) => {
    const seen = stacks.get(pid) ?? new Set();
    stacks.set(pid, seen.add(readStackAddress(pid)));
    return seen.size > maxRounds;
  };
  const interval = setInterval(() => {
    const tree = getProcessTree(root, listProcesses());
    if (tree.some(hasLooped) || measureDepth(tree) > maxRounds) onLoop();
  }, intervalMs);
  const timeout = setTimeout(stop, watchMs);
  return stop;

  function stop(): void {
    clearInterval(interval);
    clearTimeout(timeout);
  }
}

function readStackAddress(pid: number): string {
  try {
    return readStat(pid)[stackField]!;
  } catch {
    // The process has exited in the meantime.
    return '';
  }
}

/** `su` starts a child, where `gosu` replaces itself. The tree lists parents before children. */
function measureDepth(tree: readonly ProcessEntry[]): number {
  const depths = new Map<number, number>();
  for (const { pid, parent } of tree) depths.set(pid, (depths.get(parent) ?? 0) + 1);
  return Math.max(...depths.values());
}
