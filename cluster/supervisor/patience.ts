import { ProcessTree } from '../../grader/hosting.ts';

/** How long a process may think about one question. Its own time counts, so that a busy computer makes nobody suspicious. */
const cpuMs = 3000;
/** The same where the kernel does not tell, and for one that only sleeps. */
const wallMs = 15_000;
const lookEveryMs = 250;

/**
 * Calls `lose` when a process has thought for too long. Gives a function that ends the wait, and tells how many milliseconds of
 * the processor it has seen used. Nobody is lost who `isExcused`.
 */
export function loseInTime(
  pid: number | undefined,
  factor: number,
  lose: () => void,
  isExcused: () => boolean = () => false,
): () => number {
  let tree: ProcessTree | undefined;
  let [used, waited] = [0, 0];
  const timer = setInterval(() => {
    // Most answers come before the first look.
    tree ??= pid === undefined ? undefined : new ProcessTree(pid);
    const cpu = tree?.sample()?.cpuMs ?? 0;
    if (isExcused()) return;
    used += cpu;
    waited += lookEveryMs;
    if (used > cpuMs * factor || waited > wallMs * factor) lose();
  }, lookEveryMs);
  return () => {
    clearInterval(timer);
    return used;
  };
}
