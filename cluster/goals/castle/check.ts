import { t } from '../../../text/messages.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { GoalRules } from '../engine/goal.ts';
import { waitForPods } from '../engine/wait-for-pods.ts';

export const prepare: GoalRules['prepare'] = async (cluster) => {
  await waitForPods(cluster, 'gate', 1);
  for (const member of [1, 3]) await cluster.interfere({ do: 'stop-member', member });
};

/**
 * The learner must repair the control plane so that it can survive losing any one machine, and
 * scale `gate` to two ready Pods.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const members = await cluster.etcd({ call: 'status' });
  if (members.length < 2) return t("The cluster can't read its objects.");
  if (members.length < 3)
    return t("The cluster responds, but it wouldn't survive another failure.");
  if ((await cluster.get('deployments', 'gate'))?.spec?.replicas === 1)
    return t('The Deployment `gate` is still set to one replica.');
  return checkReplicas(cluster, 'gate', 2);
};
