import { t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import { canReachUrl } from '../engine/network/trace-request.ts';
import { fetchPage, servesPage } from '../engine/trials/app-checks.ts';
import { probeDetectsFailure } from '../engine/trials/trial-pod.ts';
import {
  checkDeploymentPods,
  checkPods,
  listReadyPods,
  type PodCheck,
} from '../engine/workload-pods.ts';

/**
 * The learner must get both `clinic` Pods ready, while a Pod whose server doesn't respond still
 * counts as not ready.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const problem = await checkDeploymentPods(cluster, 'clinic', 2, servesPage);
  if (problem) return problem;
  const pods = await listReadyPods(cluster, 'clinic');
  if (!(await canReachUrl(cluster, pods, 'http://clinic:8080', pods)))
    return t('The Pods are ready, but patients get no response at `http://clinic:8080`.');
  return checkPods(cluster, pods.slice(0, 1), checkReadinessProbe);
};

const checkReadinessProbe: PodCheck = async (pod, cluster) => {
  const page = await fetchPage(cluster, pod);
  if (page && (await probeDetectsFailure(cluster, pod, page.server, 'readinessProbe')))
    return undefined;
  return t("A Pod whose web server isn't responding would count as ready too.");
};
