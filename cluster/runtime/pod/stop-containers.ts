import { setTimeout as sleep } from 'node:timers/promises';
import type { LocalPod } from './local-pod.ts';

const pollIntervalMs = 20;

/**
 * Sends all of these Pods' containers their stop signal at once, and waits until they've exited,
 * the grace period is over or `signal` aborts. Returns those that are left, as
 * `NAMESPACE/POD/CONTAINER`.
 */
export async function stopContainers(
  pods: readonly LocalPod[],
  gracePeriodSeconds: number,
  signal?: AbortSignal,
): Promise<string[]> {
  const deadline = performance.now() + gracePeriodSeconds * 1000;
  for (const run of pods.flatMap(({ runs }) => runs)) run.stop(gracePeriodSeconds);
  let running = pods.flatMap(listRunning);
  while (running.length > 0 && !signal?.aborted) {
    await sleep(pollIntervalMs);
    // From here on, a container may be gone because it was killed.
    if (performance.now() >= deadline) break;
    running = pods.flatMap(listRunning);
  }
  return running;
}

function listRunning({ identity, runs }: LocalPod): string[] {
  return runs
    .filter(({ running }) => running)
    .map(({ container }) => `${identity.namespace}/${identity.name}/${container.name}`);
}
