import { t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import { readEnvVar } from '../engine/network/app-pods.ts';
import { servesPage } from '../engine/trials/app-checks.ts';
import { checkDeploymentPods, type PodCheck } from '../engine/workload-pods.ts';

const openingTime = '10:00';

/**
 * The learner must get the `museum` Pod to start, with the opening time `10:00` passed to its
 * container.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const replicas = (await cluster.get('deployments', 'museum'))?.spec?.replicas || 1;
  return checkDeploymentPods(cluster, 'museum', replicas, checkOpeningTime, servesPage);
};

const checkOpeningTime: PodCheck = async (pod, cluster) =>
  (await readEnvVar(cluster, pod, 'OPEN')).trim() === openingTime
    ? undefined
    : t(
        "The museum is running, but its variable `OPEN` isn't `{openingTime}`. A container only gets its variables when it starts.",
        { openingTime },
      );
