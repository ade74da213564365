import { t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import { getPodRequest, toMilliValue } from '../engine/quantities.ts';
import { servesPage } from '../engine/trials/app-checks.ts';
import { checkDeploymentPods, type PodCheck } from '../engine/workload-pods.ts';

const requiredMemory = '64Mi';

/**
 * The learner must get the unschedulable `observatory` Pod running, with a memory request between
 * 64Mi and 128Mi.
 */
export const check: GoalRules['check'] = (cluster) =>
  checkDeploymentPods(cluster, 'observatory', 1, checkMemoryRequest, servesPage);

const checkMemoryRequest: PodCheck = (pod) => {
  const request = getPodRequest(pod, 'memory');
  if (request < toMilliValue(requiredMemory))
    return t('The telescope needs {requiredMemory} of memory, but its Pod requests less.', {
      requiredMemory,
    });
  return request > 2 * toMilliValue(requiredMemory)
    ? t(
        'The telescope needs {requiredMemory} of memory, but its Pod requests more than twice as much.',
        { requiredMemory },
      )
    : undefined;
};
