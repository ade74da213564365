// Many entrypoint scripts switch to another user and then run themselves again. Where that switch
// only pretends to work (see `rootfs/fake-root-filter.ts`), they'd go on forever in a Running Pod.
import { readFileSync } from 'node:fs';
import { getProcessTree, listProcesses, type ProcessEntry, readStat } from './process-table.ts';

const intervalMs = 200;
/** A program that switches users runs for about this long. */
const closeIntervalMs = 1;
/** Such a script loops from the start, so a container that has settled is left alone. */
const watchMs = 60_000;
/** A process that has run more programs than this is watched closely. */
const usualPrograms = 5;
/** Only root can switch users, so a real process and its ancestors hardly ever do that twice. */
const maxSwitches = 3;
/** The position of `startstack` in `readStat`. Linux picks a new one for each program. */
const stackField = 25;
const switchers = /^(gosu|su-exec|su|sudo|runuser|setpriv|chroot|chpst|(s6-)?(set|apply)uidgid)$/;

export const entrypointLoopMessage =
  "the image's entrypoint keeps switching to another user and running itself again. A container here can't change its user, so set securityContext.runAsUser to that user's ID";

/** The name of each program that a process was seen running, by its stack address. */
type Programs = Map<string, string>;

/** Calls `onLoop` if a process or its descendants loop like this. Returns a function that stops watching. */
export function watchEntrypoint(root: number, onLoop: () => void): () => void {
  let programsByPid = new Map<number, Programs>();
  let closeInterval: NodeJS.Timeout | undefined;
  const interval = setInterval(check, intervalMs);
  const timeout = setTimeout(stop, watchMs);
  return stop;

  function check(): void {
    const tree = getProcessTree(root, listProcesses());
    programsByPid = new Map(tree.map(({ pid }) => [pid, programsByPid.get(pid) ?? new Map()]));
    recordPrograms([...programsByPid]);
    const suspects = [...programsByPid].filter(([, programs]) => programs.size > usualPrograms);
    clearInterval(closeInterval);
    if (suspects.length > 0) closeInterval = setInterval(recordPrograms, closeIntervalMs, suspects);
    if (countSwitches(tree, programsByPid) > maxSwitches) onLoop();
  }

  function stop(): void {
    clearInterval(interval);
    clearInterval(closeInterval);
    clearTimeout(timeout);
  }
}

function recordPrograms(processes: readonly [number, Programs][]): void {
  for (const [pid, programs] of processes) {
    try {
      const name = readFileSync(`/proc/${pid}/comm`, 'latin1').trim();
      programs.set(readStat(pid)[stackField]!, name);
    } catch {
      // The process has exited in the meantime.
    }
  }
}

/**
 * Counts the most switches that a process and its ancestors were seen making: `su` starts a child,
 * where `gosu` replaces itself. The tree lists parents before children.
 */
function countSwitches(
  tree: readonly ProcessEntry[],
  programsByPid: Map<number, Programs>,
): number {
  const counts = new Map<number, number>();
  for (const { pid, parent } of tree) {
    const own = [...programsByPid.get(pid)!.values()].filter((name) => switchers.test(name));
    counts.set(pid, (counts.get(parent) ?? 0) + own.length);
  }
  return Math.max(...counts.values());
}
