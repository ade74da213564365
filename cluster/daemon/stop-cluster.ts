import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { MachineFault } from '../../grader/index.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { findLockHolder } from './find-lock-holder.ts';
import type { LockHolder, StopOptions } from './lock-holder.ts';

/** How long containers get to exit when their cluster stops, as with `docker stop`. */
export const containerGracePeriodSeconds = 10;
/** How long the daemon gets to exit before it's killed. Its objects are already on disk. */
const gracePeriodMs = containerGracePeriodSeconds * 1000 + 20_000;
/** How long to wait for the killed process to disappear. */
const killTimeoutMs = 5000;

export interface StoppedCluster {
  /** The containers that didn't exit in time, as `NAMESPACE/POD/CONTAINER`. */
  readonly killed: readonly string[];
}

/**
 * Stops a workspace's cluster, wherever it's running, and waits until it has exited. Resolves to
 * undefined if it wasn't running. Throws MachineFault.
 */
export async function stopCluster(
  root: string,
  options: StopOptions = {},
): Promise<StoppedCluster | undefined> {
  const folder = new ClusterFolder(root);
  const holder = await findLockHolder(folder);
  if (!holder) return undefined;
  // Don't wait for the response yet, because a hung daemon won't send one.
  const response = holder.stop(options).catch(() => null);
  if (await exitsWithin(gracePeriodMs, holder)) return { killed: (await response) ?? [] };
  // Remove the lock first, or the daemon would be restarted.
  rmSync(folder.lockFile, { force: true });
  holder.kill();
  if (await exitsWithin(killTimeoutMs, holder)) return { killed: [] };
  throw new MachineFault(
    `Can't stop your cluster. ${holder.unreachableReason}`,
    "Stop it where it's running: npx course cluster down",
  );
}

async function exitsWithin(timeoutMs: number, { isAlive }: LockHolder): Promise<boolean> {
  for (const deadline = performance.now() + timeoutMs; performance.now() < deadline;) {
    if (!isAlive()) return true;
    await sleep(20);
  }
  return false;
}
