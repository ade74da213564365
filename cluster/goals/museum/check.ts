import type { GoalRules } from '../engine/goal.ts';
import { readEnvVar } from '../engine/network/app-pods.ts';
import { servesPage } from '../engine/trials/app-checks.ts';
import { checkDeploymentPods, type PodCheck } from '../engine/workload-pods.ts';

const opening = '10:00';

export const check: GoalRules['check'] = async (cluster) => {
  const wanted = (await cluster.get('deployments', 'museum'))?.spec?.replicas || 1;
  return checkDeploymentPods(cluster, 'museum', wanted, knowsOpening, servesPage);
};

const knowsOpening: PodCheck = async (pod, cluster) =>
  (await readEnvVar(cluster, pod, 'OPEN')).trim() === opening
    ? undefined
    : `The museum is running, but its variable \`OPEN\` isn't \`${opening}\`. A container only gets its variables when it starts.`;
