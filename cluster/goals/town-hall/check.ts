import { t } from '../../../text/messages.ts';
import { isComponentHealthy } from '../engine/component-health.ts';
import type { GoalRules } from '../engine/goal.ts';
import { servesPage } from '../engine/trials/app-checks.ts';
import { requirePodStarts } from '../engine/trials/trial-pod.ts';
import { waitForPods } from '../engine/wait-for-pods.ts';
import { checkDeploymentPods } from '../engine/workload-pods.ts';

export const prepare: GoalRules['prepare'] = async (cluster) => {
  await waitForPods(cluster, 'desk', 1);
  await cluster.interfere({ do: 'stop-component', component: 'scheduler' });
  await cluster.patch('deployments', 'desk', { spec: { replicas: 3 } });
};

/**
 * The learner must get all three `desk` Pods ready and make the cluster schedule new Pods again.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const problem = await checkDeploymentPods(cluster, 'desk', 3, servesPage);
  if (problem) return problem;
  if (await isComponentHealthy(cluster, 'scheduler')) return requirePodStarts(cluster);
  return t("The Pods are ready, but the cluster wouldn't find a node for a new Pod.");
};
