import type { PersistentVolume } from 'course/kit';
import type { GoalCluster } from './goal-cluster.ts';
import { findClaimAt } from './volume-claims.ts';
import { listReadyPods } from './workload-pods.ts';

/**
 * Returns the PersistentVolumes that a Deployment's ready Pods mount at this path. Skips ephemeral
 * volumes and those whose claim is being deleted.
 */
export async function findMountedVolumes(
  cluster: GoalCluster,
  name: string,
  path: string,
): Promise<PersistentVolume[]> {
  const claimNames = (await listReadyPods(cluster, name)).flatMap((pod) =>
    (pod.spec?.containers ?? []).map((each) => findClaimAt(pod, path, each.name)),
  );
  const volumeNames = (await cluster.list('persistentvolumeclaims'))
    .filter(({ metadata }) => claimNames.includes(metadata.name) && !metadata.deletionTimestamp)
    .map(({ spec }) => spec?.volumeName);
  const volumes = await cluster.list('persistentvolumes');
  return volumes.filter(({ metadata }) => volumeNames.includes(metadata.name));
}
