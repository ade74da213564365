import { setTimeout as sleep } from 'node:timers/promises';

const pauseMs = 1000;

/** Waits before polling for jobs again. Resolves early if the signal aborts. */
export async function pause(signal: AbortSignal | undefined): Promise<void> {
  await sleep(pauseMs, null, signal && { signal }).catch(() => {});
}
