import type { GoalCluster } from '../engine/goal-cluster.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

/**
 * Cordons the node and evicts its Pods, retrying rejected evictions, like `kubectl drain node-1`.
 */
async function drain(cluster: GoalCluster): Promise<void> {
  await cluster.patch('nodes', 'node-1', { spec: { unschedulable: true } });
  await cluster.waitFor(async () => {
    const pods = (await cluster.list('pods')).filter(({ spec }) => spec?.nodeName === 'node-1');
    for (const { metadata } of pods) await evict(cluster, metadata.name).catch(() => {});
    return pods.length === 0;
  });
}

async function evict(cluster: GoalCluster, name: string): Promise<void> {
  const url = `/api/v1/namespaces/market/pods/${name}/eviction`;
  const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } };
  await cluster.request({ method: 'POST', url, body });
}

async function addReplica(cluster: GoalCluster): Promise<void> {
  await cluster.patch('deployments', 'market', { spec: { replicas: 2 } });
  await cluster.waitFor(async () => {
    const deployment = await cluster.get('deployments', 'market');
    return deployment?.status?.readyReplicas === 2;
  });
}

export const solution: GoalAttempt = async (cluster) => {
  await addReplica(cluster);
  const spec = { minAvailable: 1, selector: { matchLabels: { app: 'market' } } };
  await cluster.create('poddisruptionbudgets', { metadata: { name: 'open' }, spec });
  await drain(cluster);
};

/** There are two Pods, but both are on node-1, and without a budget both are evicted at once. */
export const nearMiss: GoalAttempt = async (cluster) => {
  await addReplica(cluster);
  await drain(cluster);
};
