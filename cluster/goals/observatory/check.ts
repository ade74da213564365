import type { GoalRules } from '../engine/goal.ts';
import { checkDeploymentPods, type PodCheck } from '../engine/own-pods.ts';
import { getPodRequest, toMilliValue } from '../engine/requested.ts';
import { servesPage } from '../engine/trials/at-work.ts';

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
