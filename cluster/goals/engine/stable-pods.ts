import { t } from '../../../text/messages.ts';
import { checkReplicas } from './check-replicas.ts';
import { type GoalCluster, pollsPerSecond } from './goal-cluster.ts';

/**
 * Checks that a Deployment has this many ready Pods and that they stay ready for `seconds`. One
 * poll isn't enough, because a container without a readiness probe is ready between crashes.
 */
export async function checkStablePods(
  cluster: GoalCluster,
  name: string,
  replicas: number,
  seconds = 3,
): Promise<string | undefined> {
  const before = await getContainerFingerprint(cluster);
  const problem = await checkReplicas(cluster, name, replicas);
  if (problem) return problem;
  const hasChanged = async () => (await getContainerFingerprint(cluster)) !== before;
  if (await cluster.waitFor(hasChanged, seconds * pollsPerSecond))
    return t("The Pods of `{name}` haven't yet run for {seconds} seconds without interruption.", {
      name,
      seconds,
    });
  return checkReplicas(cluster, name, replicas);
}

/**
 * Returns a fingerprint that changes whenever a container in a controller-owned Pod starts or
 * exits.
 */
async function getContainerFingerprint(cluster: GoalCluster): Promise<string> {
  const pods = await cluster.list('pods');
  return pods
    .filter(({ metadata }) => metadata.ownerReferences && !metadata.deletionTimestamp)
    .flatMap(({ metadata, status }) =>
      (status?.containerStatuses ?? []).map(
        ({ ready, restartCount }) => `${metadata.uid} ${ready} ${restartCount}`,
      ),
    )
    .join();
}
