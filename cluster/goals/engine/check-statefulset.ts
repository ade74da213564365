import { isPodReady, type Pod, type Stored } from 'course/kit';
import { t } from '../../../text/messages.ts';
import type { GoalCluster } from './goal-cluster.ts';
import { listOwnedPods } from './workload-pods.ts';

/**
 * Checks that a StatefulSet has this many ready Pods, and then runs `checkReadyPods` on them.
 * Returns the first problem.
 */
export async function checkStatefulSet(
  cluster: GoalCluster,
  name: string,
  replicas: number,
  checkReadyPods: (pods: readonly Stored<Pod>[]) => Promise<string | undefined>,
): Promise<string | undefined> {
  const set = await cluster.get('statefulsets', name);
  if (!set) return t('There is no StatefulSet `{name}`.', { name });
  if (set.spec?.replicas !== replicas)
    return t("The StatefulSet isn't set to {replicas} replicas.", { replicas });
  const ready = (await listOwnedPods(cluster, set)).filter(isPodReady);
  if (ready.length < replicas)
    return t('{ready} of {total} Pods are ready.', { ready: ready.length, total: replicas });
  return checkReadyPods(ready);
}
