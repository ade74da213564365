import { t } from '../../../text/messages.ts';
import { isReady } from '../../diagnosis/objects.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { silenceNode } from '../engine/silence-node.ts';
import { servesPage } from '../engine/trials/app-checks.ts';
import { requirePodStarts } from '../engine/trials/trial-pod.ts';
import { checkPods, listReadyPods } from '../engine/workload-pods.ts';

const stoppedNode = 'node-2';

export const prepare: GoalRules['prepare'] = async (cluster) => {
  if (!(await cluster.waitFor(async () => (await checkGuardPods(cluster)) === undefined)))
    throw new Error(t("the Pods of guard didn't become ready"));
  await silenceNode(cluster, stoppedNode);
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
