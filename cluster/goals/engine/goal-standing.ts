import type { GoalCluster } from './goal-cluster.ts';
import { isOfGoal } from './goal-label.ts';

/** Exists while a goal is half there. It is a key of etcd, because no webhook can refuse that. */
const key = '/course/unfinished-goal';

/** Sets a goal up or removes it. If the work is cut off, no goal stands until such work has ended. */
export async function changeGoal(cluster: GoalCluster, work: () => Promise<void>): Promise<void> {
  await cluster.etcd({ call: 'put', key, value: cluster.namespace });
  await work();
  await cluster.etcd({ call: 'deleteRange', key });
}

/** Whether the goal is set up as a whole. Half of a goal can look like a repaired one. */
export async function isStanding(cluster: GoalCluster): Promise<boolean> {
  const { kvs } = await cluster.etcd({ call: 'range', key });
  const namespace = await cluster.get('namespaces', cluster.namespace);
  return kvs.length === 0 && namespace !== undefined && isOfGoal(namespace);
}
