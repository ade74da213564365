import type { PersistentVolume } from 'course/kit';
import type { GoalCluster } from './goal-cluster.ts';
import { listOwnPods } from './own-pods.ts';
import { findClaimAt } from './volume-claims.ts';

/** The PersistentVolumes that the running Pods of a Deployment have at this path. One that goes with its Pod, or whose claim is being deleted, does not count. */
export async function findMountedVolumes(
  cluster: GoalCluster,
  name: string,
  path: string,
): Promise<PersistentVolume[]> {
  const claimNames = (await listOwnPods(cluster, name)).flatMap((pod) =>
    (pod.spec?.containers ?? []).map((each) => findClaimAt(pod, path, each.name)),
  );
  const volumeNames = (await cluster.list('persistentvolumeclaims'))
    .filter(({ metadata }) => claimNames.includes(metadata.name) && !metadata.deletionTimestamp)
    .map(({ spec }) => spec?.volumeName);
  const all = await cluster.list('persistentvolumes');
  return all.filter(({ metadata }) => volumeNames.includes(metadata.name));
}
