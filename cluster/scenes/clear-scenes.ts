import { prefixEnd } from 'course/kit';
import { GoalCluster, type GoalConnection } from '../goals/engine/goal-cluster.ts';

/** Marks the namespace of a scene, and what it has made outside of it. Its value is the name of the namespace. */
export const sceneLabel = 'course/scene';

/** Removes what a scene has made. The namespace needs a moment longer, and nobody waits for it. */
export async function clearScene(namespace: string, connection: GoalConnection): Promise<void> {
  const cluster = new GoalCluster(namespace, connection);
  const key = `/${namespace}/`;
  await cluster.etcd({ call: 'deleteRange', key, options: { rangeEnd: prefixEnd(key) } });
  for (const resource of ['nodes', 'priorityclasses', 'runtimeclasses'] as const)
    for (const { metadata } of await cluster.list(resource))
      if (metadata.labels?.[sceneLabel] === namespace)
        await cluster.delete(resource, metadata.name);
  const found = await cluster.get('namespaces', namespace);
  if (found && !found.metadata.deletionTimestamp) await cluster.delete('namespaces', namespace);
}

/** Removes what earlier scenes have left, also those that were killed. Their Pods go at once, because they take room on nodes. */
export async function clearEarlierScenes(connection: GoalConnection): Promise<void> {
  for (const { metadata } of await new GoalCluster('', connection).list('namespaces')) {
    if (metadata.labels?.[sceneLabel] !== metadata.name) continue;
    await clearScene(metadata.name, connection);
    const url = `/api/v1/namespaces/${metadata.name}/pods`;
    const body = { gracePeriodSeconds: 0 };
    await new GoalCluster('', connection).request({ method: 'DELETE', url, body });
  }
}
