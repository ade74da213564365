import type { Pod, Stored } from 'course/kit';
import type { GoalCluster } from './goal-cluster.ts';

type Conditions = readonly { readonly type: string; readonly status: string }[];

const unknownStatus = {
  status: 'Unknown',
  reason: 'NodeStatusUnknown',
  message: 'Kubelet stopped posting node status.',
};

/**
 * Stops a node's kubelet, which leaves its containers running. The node lifecycle controller would
 * take 50 seconds to notice, so this writes the resulting status of the node and of the goal's Pods
 * right away. Only for goals with a throwaway cluster.
 */
export async function silenceNode(cluster: GoalCluster, name: string): Promise<void> {
  await cluster.interfere({ do: 'stop-component', component: name });
  const node = await cluster.get('nodes', name);
  const conditions = node?.status?.conditions?.map((each) => ({ ...each, ...unknownStatus }));
  await setConditions(cluster, `nodes/${name}`, conditions);
  for (const pod of await cluster.list('pods')) {
    if (pod.spec?.nodeName === name) await markUnready(cluster, pod);
  }
}

function markUnready(cluster: GoalCluster, { metadata, status }: Stored<Pod>): Promise<void> {
  const conditions = status?.conditions?.map((each) =>
    each.type === 'Ready' ? { ...each, status: 'False' } : each,
  );
  return setConditions(
    cluster,
    `namespaces/${cluster.namespace}/pods/${metadata.name}`,
    conditions,
  );
}

async function setConditions(
  cluster: GoalCluster,
  path: string,
  conditions: Conditions = [],
): Promise<void> {
  await cluster.request({
    method: 'PATCH',
    url: `/api/v1/${path}/status`,
    body: { status: { conditions } },
  });
}
