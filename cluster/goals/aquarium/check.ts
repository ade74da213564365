import type { Pod, Stored } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import { checkStatefulSet } from '../engine/check-statefulset.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { cacheTrial } from '../engine/trials/cache-trial.ts';
import { curlFrom } from '../engine/trials/container-exec.ts';
import { checkClaim, checkOwnClaim, findClaimAt } from '../engine/volume-claims.ts';

const tankCount = 3;

function checkTanks(
  checkReadyPods: (
    pods: readonly Stored<Pod>[],
    cluster: GoalCluster,
  ) => Promise<string | undefined>,
): GoalRules['check'] {
  return (cluster) =>
    checkStatefulSet(cluster, 'tank', tankCount, (pods) => checkReadyPods(pods, cluster));
}

const checkClaims = checkTanks(async (pods, cluster) => {
  for (const pod of pods) {
    const problem =
      checkOwnClaim(pod, '/water') ??
      (await checkClaim(cluster, findClaimAt(pod, '/water')!, '100Mi'));
    if (problem) return problem;
  }
  return undefined;
});

/**
 * Checks that each Pod can reach the next one by name. Only successes are cached, because a DNS
 * name may take a while to appear.
 */
const checkDnsNames = checkTanks(async (pods, cluster) => {
  const service = await cluster.get('services', 'tanks');
  for (const [index, pod] of pods.entries()) {
    const { name, uid } = pods[(index + 1) % pods.length]!.metadata;
    const url = `http://${name}.tanks:8080`;
    const cacheKey = [pod.metadata.uid, uid, service?.metadata.resourceVersion];
    const isReached = await cacheTrial(cluster, cacheKey, async () => {
      const { body } = await curlFrom(cluster, { pod }, url);
      return body.startsWith(`${name} `) || undefined;
    });
    if (!isReached)
      return t("`{pod}` can't reach `{name}` at `{url}`.", { pod: pod.metadata.name, name, url });
  }
  return undefined;
});

/** The learner must create a three-Pod StatefulSet with a claim per Pod and a headless Service. */
export const check = checkRequirements({
  [msg('Create the StatefulSet `tank` with 3 ready Pods')]: checkTanks(async (pods) => {
    const other = pods.find(({ spec }) => !spec?.containers.some(({ image }) => image === 'web:1'));
    return other && t("`{pod}` isn't running the image `web:1`.", { pod: other.metadata.name });
  }),
  [msg('Give each tank its own claim')]: checkClaims,
  [msg('Create the headless Service `tanks`')]: async (cluster) => {
    const service = await cluster.get('services', 'tanks');
    if (!service) return t('There is no Service `tanks`.');
    return service.spec?.clusterIP === 'None'
      ? undefined
      : t("The Service `tanks` isn't headless.");
  },
  [msg('Let the tanks reach each other by name')]: checkDnsNames,
});
