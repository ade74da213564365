import { setTimeout } from 'node:timers/promises';

/** Returns the delay after this many consecutive failures: 1, 2, 4, 8, 16 and then 30 seconds. */
export function backOffMs(failures: number): number {
  return Math.min(1000 * 2 ** Math.max(failures - 1, 0), 30_000);
}

/** Sleeps, but resolves early if the signal aborts. */
export function sleepUnlessAborted(ms: number, signal: AbortSignal): Promise<void> {
  return setTimeout(ms, undefined, { signal }).catch(() => {});
}
