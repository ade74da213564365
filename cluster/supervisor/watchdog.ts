import { ProcessTree } from '../../grader/hosting.ts';

/**
 * The CPU time allowed for one call. Measuring CPU time means that a busy host doesn't cause false
 * timeouts.
 */
const cpuLimitMs = 3000;
/**
 * The wall-clock limit, for systems that don't report CPU time and for processes that only sleep.
 */
const wallLimitMs = 15_000;
const pollIntervalMs = 250;

/**
 * Calls `onTimeout` when a process takes too long. Time doesn't count while `isPaused` returns
 * true. Returns a function that stops the watchdog and returns the CPU time observed, in
 * milliseconds.
 */
export function startWatchdog(
  pid: number | undefined,
  factor: number,
  onTimeout: () => void,
  isPaused: () => boolean = () => false,
): () => number {
  let tree: ProcessTree | undefined;
  let usedCpuMs = 0;
  let waitedMs = 0;
  const timer = setInterval(() => {
    // Created lazily, because most calls finish before the first poll.
    tree ??= pid === undefined ? undefined : new ProcessTree(pid);
    const cpu = tree?.sample()?.cpuMs ?? 0;
    if (isPaused()) return;
    usedCpuMs += cpu;
    waitedMs += pollIntervalMs;
    if (usedCpuMs > cpuLimitMs * factor || waitedMs > wallLimitMs * factor) onTimeout();
  }, pollIntervalMs);
  return () => {
    clearInterval(timer);
    return usedCpuMs;
  };
}
