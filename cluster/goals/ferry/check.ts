import { t } from '../../../text/messages.ts';
import { checkRunning } from '../engine/check-deployment.ts';
import type { GoalRules } from '../engine/goal.ts';
import { canReachUrl } from '../engine/network/trace-request.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const url = 'http://ferry:8080';

/**
 * The learner must make the `ferry` Pods, which are already ready, respond at `http://ferry:8080`.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const problem = await checkRunning(cluster, 'ferry', 'passenger');
  if (problem) return problem;
  const passengers = await listReadyPods(cluster, 'passenger');
  if (await canReachUrl(cluster, passengers, url, await listReadyPods(cluster, 'ferry')))
    return undefined;
  return t('The passenger gets no response from the ferry at `{url}`.', { url });
};
