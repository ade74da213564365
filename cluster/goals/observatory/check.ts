import type { GoalRules } from '../engine/goal.ts';
import { type PodCheck, tellWrongPods } from '../engine/own-pods.ts';
import { requestOf, thousandths } from '../engine/requested.ts';
import { servesPage } from '../engine/trials/at-work.ts';

const need = '64Mi';

export const check: GoalRules['check'] = (cluster) =>
  tellWrongPods(cluster, 'observatory', 1, requestsItsNeed, servesPage);

const requestsItsNeed: PodCheck = (pod) => {
  const request = requestOf(pod, 'memory');
  if (request < thousandths(need))
    return `The telescope needs ${need} of memory, but its Pod requests less.`;
  return request > 2 * thousandths(need)
    ? `The telescope needs ${need} of memory, but its Pod requests more than twice as much.`
    : undefined;
};
