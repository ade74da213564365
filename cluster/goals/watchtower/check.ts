import { t } from '../../../text/messages.ts';
import { isReady } from '../../diagnosis/objects.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { servesPage } from '../engine/trials/app-checks.ts';
import { requirePodStarts } from '../engine/trials/trial-pod.ts';
import { checkPods, listReadyPods } from '../engine/workload-pods.ts';

type Conditions = readonly { readonly type: string; readonly status: string }[];

const stoppedNode = 'node-2';
const unknownStatus = {
  status: 'Unknown',
  reason: 'NodeStatusUnknown',
  message: 'Kubelet stopped posting node status.',
};

/**
 * Stops the kubelet. The node lifecycle controller would take 50 seconds to notice, so this writes
 * the resulting status right away.
 */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  if (!(await cluster.waitFor(async () => (await checkGuardPods(cluster)) === undefined)))
    throw new Error(t("the Pods of guard didn't become ready"));
  await cluster.interfere({ do: 'stop-component', component: stoppedNode });
  const node = await cluster.get('nodes', stoppedNode);
  const conditions = node?.status?.conditions?.map((each) => ({ ...each, ...unknownStatus }));
  await setConditions(cluster, `nodes/${stoppedNode}`, conditions);
  const pod = (await cluster.list('pods')).find(({ spec }) => spec?.nodeName === stoppedNode);
  const unready = pod?.status?.conditions?.map((each) =>
    each.type === 'Ready' ? { ...each, status: 'False' } : each,
  );
  await setConditions(
    cluster,
    `namespaces/${cluster.namespace}/pods/${pod?.metadata.name}`,
    unready,
  );
};

/**
 * The learner must get both nodes ready, each with a ready `guard` Pod. Anyone can fake a status,
 * so this also requires that a Pod really starts on the node.
 */
export const check: GoalRules['check'] = async (cluster) =>
  (await checkGuardPods(cluster)) ??
  (await checkPods(cluster, await listReadyPods(cluster, 'guard', 'daemonsets'), servesPage)) ??
  requirePodStarts(cluster, stoppedNode);

async function checkGuardPods(cluster: GoalCluster): Promise<string | undefined> {
  if (!(await cluster.get('daemonsets', 'guard'))) return t('There is no DaemonSet `guard`.');
  const guards = await listReadyPods(cluster, 'guard', 'daemonsets');
  for (const name of ['node-1', 'node-2']) {
    if (!guards.some(({ spec }) => spec?.nodeName === name))
      return t('There is no ready guard on `{node}`.', { node: name });
    if (!isReady((await cluster.get('nodes', name)) ?? {}))
      return t("The node `{name}` isn't ready.", { name });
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
