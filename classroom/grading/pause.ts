import { setTimeout as sleep } from 'node:timers/promises';

const pauseMs = 1000;

/** Waits a moment before it is asked again whether there is work. The signal ends it early. */
export async function pause(signal: AbortSignal | undefined): Promise<void> {
  await sleep(pauseMs, null, signal && { signal }).catch(() => {});
}
