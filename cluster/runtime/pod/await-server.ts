import { setTimeout as pause } from 'node:timers/promises';
import type { Container } from 'course/kit';
import { servedPorts, servesAlone } from '../images/served-ports.ts';
import type { PodProcess } from './pod-process.ts';

/** How often it knocks, and after how many times it gives up. */
const [everyMs, mostKnocks] = [30, 200];

/**
 * Waits until a supplied web server listens. It takes longer for its start than nginx does, and whoever sees that a container
 * runs asks it at once: people as well as readiness probes, which come back after ten seconds only.
 */
export async function awaitServer(
  pod: PodProcess,
  container: Container,
  ended: Promise<number>,
): Promise<undefined> {
  const [port] = servesAlone(container) ? servedPorts(container) : [];
  if (port === undefined) return;
  let isOver = false;
  void ended.then(() => (isOver = true));
  for (let knocks = 0; knocks < mostKnocks && !isOver; knocks += 1) {
    const connection = await pod.dial(port).catch(() => undefined);
    if (connection) return void connection.destroy();
    await pause(everyMs);
  }
}
