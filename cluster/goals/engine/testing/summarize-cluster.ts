import { listObjects, listResources } from '../dynamic-objects.ts';
import { GoalCluster, type GoalConnection } from '../goal-cluster.ts';

/**
 * Summarizes the cluster's state for comparison: one line for each object except Events, each
 * node's scheduling settings and each other etcd key.
 */
export async function summarizeCluster(connection: GoalConnection): Promise<string[]> {
  const cluster = new GoalCluster('', connection);
  const resources = (await listResources(cluster)).filter(({ resource }) => resource !== 'events');
  const lists = await Promise.all(
    resources.map((resource) => listObjects(cluster, { ...resource, namespaced: false })),
  );
  const objects = lists.flat().map(({ url, metadata }) => `${url} ${metadata.uid}`);
  const nodes = (await cluster.list('nodes')).map(({ metadata, spec }) =>
    JSON.stringify([metadata.name, spec?.unschedulable ?? false, spec?.taints ?? []]),
  );
  const options = { rangeEnd: '/registry' };
  const { kvs } = await cluster.etcd({ call: 'range', key: '/', options });
  const keys = kvs.map(({ key }) => key).filter((key) => !key.startsWith('/masterleases/'));
  return [...objects, ...nodes, ...keys];
}
