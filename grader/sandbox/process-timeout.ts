import { ProcessTree } from './process-tree.ts';

const pollIntervalMs = 100;
/** The wall-clock limit for a process that gets no CPU or is stopped. */
const maxWaitMs = 10_000;

/**
 * Calls `callback` once a process and its descendants have computed or slept for `ms`. Time that
 * they, or this process, spend waiting for a busy CPU doesn't count. Returns a function that
 * cancels the timer.
 */
export function setProcessTimeout(
  pid: number | undefined,
  ms: number,
  callback: () => void,
): () => void {
  const tree = pid === undefined ? null : new ProcessTree(pid);
  let processMs = 0;
  let elapsedMs = 0;
  const timer = setInterval(() => {
    const times = tree?.sample();
    processMs += times && !times.asleep ? times.cpuMs : pollIntervalMs;
    elapsedMs += pollIntervalMs;
    if (processMs < ms && elapsedMs < maxWaitMs) return;
    clearInterval(timer);
    callback();
  }, pollIntervalMs);
  return () => clearInterval(timer);
}
