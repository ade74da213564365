import type { Container } from 'course/kit';
import { t } from '../../../text/messages.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { GoalRules } from '../engine/goal.ts';
import { readPodSpec } from '../engine/pod-template.ts';
import { fetchPage } from '../engine/trials/app-checks.ts';
import { checkDeploymentPods, type PodCheck } from '../engine/workload-pods.ts';

/** Waits for the first rollout to finish, then rolls out a broken image. */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  await cluster.waitFor(async () => !(await checkReplicas(cluster, 'theater', 3)));
  await cluster.patch('deployments', 'theater', {
    spec: { template: { spec: { containers: [{ name: 'stage', image: 'wed:2' }] } } },
  });
};

/** The learner must bring all three `theater` Pods back to version 1 after a stuck rollout. */
export const check: GoalRules['check'] = async (cluster) => {
  const spec = await readPodSpec(cluster, 'theater');
  if (spec && !spec.containers.some(isFirstVersion))
    return t("The Deployment `theater` isn't set to version 1.");
  return checkDeploymentPods(cluster, 'theater', 3, checkServesFirstVersion);
};

const checkServesFirstVersion: PodCheck = async (pod, cluster) =>
  isFirstVersion((await fetchPage(cluster, pod))?.server)
    ? undefined
    : t("The Pod `{pod}` isn't showing version 1.", { pod: pod.metadata.name });

function isFirstVersion(container?: Container): boolean {
  return /(^|\/)web:1$/.test(container?.image ?? '');
}
