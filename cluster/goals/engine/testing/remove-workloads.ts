import type { ResourceName } from 'course/kit';
import { GoalCluster, type GoalConnection } from '../goal-cluster.ts';
import { hasGoalLabel } from '../goal-label.ts';

const scalable: readonly ResourceName[] = ['deployments', 'statefulsets'];
const workloads: readonly ResourceName[] = [
  ...scalable,
  'daemonsets',
  'cronjobs',
  'jobs',
  'replicasets',
  'pods',
];

/** Scales the goal's workloads to zero. Returns whether there were any. */
export function scaleToZero(connection: GoalConnection): Promise<boolean> {
  return changeAll(connection, scalable, (cluster, resource, name) =>
    cluster.patch(resource, name, { spec: { replicas: 0 } }),
  );
}

/** Deletes the goal's workloads. Returns whether there were any. */
export function deleteWorkloads(connection: GoalConnection): Promise<boolean> {
  return changeAll(connection, workloads, (cluster, resource, name) =>
    cluster.delete(resource, name),
  );
}

/**
 * Applies a change in all of the goal's namespaces. Ignores errors, because a goal's webhook may
 * reject the change.
 */
async function changeAll(
  connection: GoalConnection,
  resources: readonly ResourceName[],
  change: (cluster: GoalCluster, resource: ResourceName, name: string) => Promise<void>,
): Promise<boolean> {
  let hasChanged = false;
  const namespaces = await new GoalCluster('', connection).list('namespaces');
  for (const { metadata } of namespaces.filter(hasGoalLabel)) {
    const cluster = new GoalCluster(metadata.name, connection);
    for (const resource of resources) {
      for (const { metadata } of await cluster.list(resource)) {
        const [{ status }] = await Promise.allSettled([change(cluster, resource, metadata.name)]);
        hasChanged ||= status === 'fulfilled';
      }
    }
  }
  return hasChanged;
}
