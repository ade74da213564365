import type { GoalRules } from '../engine/goal.ts';
import { getPodRequest, toMilliValue } from '../engine/quantities.ts';
import { servesPage } from '../engine/trials/app-checks.ts';
import { checkDeploymentPods, type PodCheck } from '../engine/workload-pods.ts';

const need = '64Mi';

export const check: GoalRules['check'] = (cluster) =>
  checkDeploymentPods(cluster, 'observatory', 1, requestsItsNeed, servesPage);

const requestsItsNeed: PodCheck = (pod) => {
  const request = getPodRequest(pod, 'memory');
  if (request < toMilliValue(need))
    return `The telescope needs ${need} of memory, but its Pod requests less.`;
  return request > 2 * toMilliValue(need)
    ? `The telescope needs ${need} of memory, but its Pod requests more than twice as much.`
    : undefined;
};
