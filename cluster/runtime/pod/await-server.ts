import { setTimeout as pause } from 'node:timers/promises';
import type { PodProcess } from './pod-process.ts';

const retryIntervalMs = 30;
const maxAttempts = 200;

/**
 * Waits until a built-in web server is listening. It starts more slowly than nginx, and both users
 * and readiness probes connect as soon as the container is running. A failed probe is only retried
 * after ten seconds.
 */
export async function awaitServer(
  pod: PodProcess,
  port: number | undefined,
  ended: Promise<number>,
): Promise<undefined> {
  if (port === undefined) return;
  let hasExited = false;
  void ended.then(() => (hasExited = true));
  for (let attempts = 0; attempts < maxAttempts && !hasExited; attempts += 1) {
    const connection = await pod.dial(port).catch(() => undefined);
    if (connection) return void connection.destroy();
    await pause(retryIntervalMs);
  }
}
