import { isReady } from '../../diagnosis/objects.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { servesPage } from '../engine/trials/app-checks.ts';
import { requirePodStarts } from '../engine/trials/trial-pod.ts';
import { checkPods, listReadyPods } from '../engine/workload-pods.ts';

type Conditions = readonly { readonly type: string; readonly status: string }[];

const silent = 'node-2';
const unknown = {
  status: 'Unknown',
  reason: 'NodeStatusUnknown',
  message: 'Kubelet stopped posting node status.',
};

/** The node lifecycle controller would notice the silence only after 50 seconds. This writes at once what it would write. */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  if (!(await cluster.waitFor(async () => (await tellMissingGuard(cluster)) === undefined)))
    throw new Error("the Pods of guard didn't become ready");
  await cluster.interfere({ do: 'stop-component', component: silent });
  const node = await cluster.get('nodes', silent);
  const conditions = node?.status?.conditions?.map((each) => ({ ...each, ...unknown }));
  await setConditions(cluster, `nodes/${silent}`, conditions);
  const pod = (await cluster.list('pods')).find(({ spec }) => spec?.nodeName === silent);
  const unready = pod?.status?.conditions?.map((each) =>
    each.type === 'Ready' ? { ...each, status: 'False' } : each,
  );
  await setConditions(
    cluster,
    `namespaces/${cluster.namespace}/pods/${pod?.metadata.name}`,
    unready,
  );
};

/** Anybody can write a status, but only a kubelet can start a Pod. */
export const check: GoalRules['check'] = async (cluster) =>
  (await tellMissingGuard(cluster)) ??
  (await checkPods(cluster, await listReadyPods(cluster, 'guard', 'daemonsets'), servesPage)) ??
  requirePodStarts(cluster, silent);

async function tellMissingGuard(cluster: GoalCluster): Promise<string | undefined> {
  if (!(await cluster.get('daemonsets', 'guard'))) return 'There is no DaemonSet `guard`.';
  const guards = await listReadyPods(cluster, 'guard', 'daemonsets');
  for (const name of ['node-1', 'node-2']) {
    if (!guards.some(({ spec }) => spec?.nodeName === name))
      return `There is no ready guard on \`${name}\`.`;
    if (!isReady((await cluster.get('nodes', name)) ?? {}))
      return `The node \`${name}\` isn't ready.`;
  }
  return undefined;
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
