import { setTimeout } from 'node:timers/promises';
import { GoalCluster } from '../goals/engine/goal-cluster.ts';
import { gpuLabel } from '../kubernetes/components/gpu-driver/gpu-label.ts';
import type { RunningCluster } from './running-cluster.ts';

const pauseMs = 100;

/** Labels every node for the GPU driver. The label is the only record, so it survives restarts and snapshots. */
export async function setGpus({ request }: RunningCluster, count: number): Promise<void> {
  const client = new GoalCluster('', { request, pause: () => setTimeout(pauseMs) });
  // A new cluster's kubelets all register in their first round.
  if (!(await client.waitFor(async () => (await client.list('nodes')).length > 0)))
    throw new Error('it has no nodes.');
  const labels = { [gpuLabel]: count > 0 ? String(count) : null };
  for (const { metadata } of await client.list('nodes'))
    await client.patch('nodes', metadata.name, { metadata: { labels } });
}
