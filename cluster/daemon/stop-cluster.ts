import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { MachineFault } from '../../grader/index.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { findHolder } from './find-holder.ts';
import type { Holder } from './holder.ts';

/** So long a cluster can take to end all its Pods. Then it is ended as a whole; its objects are on disk. */
const patienceMs = 20_000;
/** So long a process that was killed can take to be gone. */
const lastMs = 5000;

/** Stops the cluster of a workspace, wherever it runs. Resolves when nothing of it runs any more, with false if nothing did. Throws MachineFault. */
export async function stopCluster(root: string): Promise<boolean> {
  const folder = new ClusterFolder(root);
  const holder = await findHolder(folder);
  if (!holder) return false;
  // One that hangs does not answer.
  holder.stop().catch(() => {});
  if (await endsIn(patienceMs, holder)) return true;
  // Or it would be started again.
  rmSync(folder.claim, { force: true });
  holder.kill();
  if (await endsIn(lastMs, holder)) return true;
  throw new MachineFault(
    `Can't stop your cluster. ${holder.outOfReach}`,
    "Stop it where it's running: npx course cluster down",
  );
}

async function endsIn(ms: number, { lives }: Holder): Promise<boolean> {
  for (const end = performance.now() + ms; performance.now() < end; ) {
    if (!lives()) return true;
    await sleep(20);
  }
  return false;
}
