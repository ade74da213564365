import type { GoalCluster } from './goal-cluster.ts';
import { tellMissingPods } from './missing-pods.ts';

const looksPerSecond = 4;

/**
 * What a Deployment lacks until this many of its Pods are ready, and stay so for some seconds. A container without a readiness
 * probe is ready between two crashes, so one look is not enough.
 */
export async function tellUnsteadyPods(
  cluster: GoalCluster,
  name: string,
  wanted: number,
  seconds = 3,
): Promise<string | undefined> {
  const before = await listRuns(cluster);
  const missing = await tellMissingPods(cluster, name, wanted);
  if (missing) return missing;
  const hasChanged = async () => (await listRuns(cluster)) !== before;
  if (await cluster.waitFor(hasChanged, seconds * looksPerSecond))
    return `The Pods of \`${name}\` haven't yet run for ${seconds} seconds without interruption.`;
  return tellMissingPods(cluster, name, wanted);
}

/** A text that changes when a container of a ReplicaSet starts or ends. */
async function listRuns(cluster: GoalCluster): Promise<string> {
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
