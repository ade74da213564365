import { prefixEnd } from 'course/kit';
import { GoalCluster, type GoalConnection } from '../goals/engine/goal-cluster.ts';

/**
 * Labels a scene's namespace and any cluster-scoped objects it creates. The value is the
 * namespace's name.
 */
export const sceneLabel = 'course/scene';

/**
 * Deletes everything that a scene created, without waiting for its namespace to finish terminating.
 */
export async function clearScene(namespace: string, connection: GoalConnection): Promise<void> {
  const cluster = new GoalCluster(namespace, connection);
  const key = `/${namespace}/`;
  await cluster.etcd({ call: 'deleteRange', key, options: { rangeEnd: prefixEnd(key) } });
  for (const resource of ['nodes', 'priorityclasses', 'runtimeclasses'] as const) {
    for (const { metadata } of await cluster.list(resource)) {
      if (metadata.labels?.[sceneLabel] === namespace)
        await cluster.delete(resource, metadata.name);
    }
  }
  const existing = await cluster.get('namespaces', namespace);
  if (existing && !existing.metadata.deletionTimestamp)
    await cluster.delete('namespaces', namespace);
}

/**
 * Deletes what earlier scenes left behind, including scenes that were killed. Their Pods are
 * deleted immediately to free up the nodes.
 */
export async function clearEarlierScenes(connection: GoalConnection): Promise<void> {
  for (const { metadata } of await new GoalCluster('', connection).list('namespaces')) {
    if (metadata.labels?.[sceneLabel] !== metadata.name) continue;
    await clearScene(metadata.name, connection);
    const url = `/api/v1/namespaces/${metadata.name}/pods`;
    const body = { gracePeriodSeconds: 0 };
    await new GoalCluster('', connection).request({ method: 'DELETE', url, body });
  }
}
