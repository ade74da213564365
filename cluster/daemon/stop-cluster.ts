import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { MachineFault } from '../../grader/index.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { findLockHolder } from './find-lock-holder.ts';
import type { LockHolder } from './lock-holder.ts';

/**
 * How long the daemon gets to stop its Pods before it's killed. Its objects are already on disk.
 */
const gracePeriodMs = 20_000;
/** How long to wait for the killed process to disappear. */
const killTimeoutMs = 5000;

/**
 * Stops a workspace's cluster, wherever it's running, and waits until it has exited. Resolves to
 * false if it wasn't running. Throws MachineFault.
 */
export async function stopCluster(root: string): Promise<boolean> {
  const folder = new ClusterFolder(root);
  const holder = await findLockHolder(folder);
  if (!holder) return false;
  // Don't wait for a response, because a hung daemon won't send one.
  holder.stop().catch(() => {});
  if (await exitsWithin(gracePeriodMs, holder)) return true;
  // Remove the lock first, or the daemon would be restarted.
  rmSync(folder.lockFile, { force: true });
  holder.kill();
  if (await exitsWithin(killTimeoutMs, holder)) return true;
  throw new MachineFault(
    `Can't stop your cluster. ${holder.unreachableReason}`,
    "Stop it where it's running: npx course cluster down",
  );
}

async function exitsWithin(timeoutMs: number, { isAlive }: LockHolder): Promise<boolean> {
  for (const deadline = performance.now() + timeoutMs; performance.now() < deadline; ) {
    if (!isAlive()) return true;
    await sleep(20);
  }
  return false;
}
