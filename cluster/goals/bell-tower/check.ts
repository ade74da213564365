import { t } from '../../../text/messages.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import { isComponentHealthy } from '../engine/component-health.ts';
import type { GoalRules } from '../engine/goal.ts';
import { servesPage } from '../engine/trials/app-checks.ts';
import { waitForPods } from '../engine/wait-for-pods.ts';
import { checkPods, listReadyPods } from '../engine/workload-pods.ts';

export { mistake } from './mistake.ts';

export const prepare: GoalRules['prepare'] = (cluster) => waitForPods(cluster, 'bell', 3);

/**
 * The learner must find the buggy component and get three ready `bell` Pods. This counts the Pods
 * directly, because the buggy controller reports wrong replica counts.
 */
export const check: GoalRules['check'] = async (cluster) => {
  // Check this first, because a stopped controller leaves stale counts.
  if (!(await isComponentHealthy(cluster, 'controller-manager')))
    return t("A controller isn't running.");
  const problem = await checkReplicas(cluster, 'bell', 3);
  if (problem) return problem;
  const bells = await listReadyPods(cluster, 'bell');
  if (bells.length < 3) return t('The town hears {count} of 3 bells.', { count: bells.length });
  return checkPods(cluster, bells, servesPage);
};
