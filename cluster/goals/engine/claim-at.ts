import { posix } from 'node:path';
import type { PersistentVolumeClaim, Pod, Stored, VolumeMount } from 'course/kit';
import type { GoalCluster } from './goal-cluster.ts';
import { sizeOf } from './requested.ts';

/** The mount that holds this folder in a container; without a name, in the first. Of nested mounts, it is the innermost. */
export function findMountAt(pod: Pod, folder: string, name?: string): VolumeMount | undefined {
  const container = pod.spec?.containers.find((each) => each.name === (name ?? each.name));
  const rootOf = ({ mountPath }: VolumeMount) => posix.join('/', mountPath, '/');
  return container?.volumeMounts
    ?.filter((mount) => `${folder}/`.startsWith(rootOf(mount)))
    .sort((one, other) => rootOf(other).length - rootOf(one).length)[0];
}

/** The name of the claim that holds this folder. An ephemeral volume goes with its Pod, so it does not count. */
export function findClaimAt(pod: Pod, folder: string, container?: string): string | undefined {
  const mount = findMountAt(pod, folder, container);
  const volume = pod.spec?.volumes?.find(({ name }) => name === mount?.name);
  return volume?.persistentVolumeClaim?.claimName;
}

/** What a claim lacks until it asks for this size with `ReadWriteOnce`, and has a volume. */
export async function tellWrongClaim(
  cluster: GoalCluster,
  name: string,
  size: string,
): Promise<string | undefined> {
  const claim: Stored<PersistentVolumeClaim> | undefined = await cluster.get(
    'persistentvolumeclaims',
    name,
  );
  if (!claim) return `There is no PersistentVolumeClaim \`${name}\`.`;
  const it = `The claim \`${name}\``;
  if (claim.metadata.deletionTimestamp) return `${it} is being deleted.`;
  const asked = String(claim.spec?.resources?.requests?.storage ?? 0);
  if (sizeOf(asked) !== sizeOf(size)) return `${it} requests ${asked} instead of ${size}.`;
  if (!claim.spec?.accessModes?.includes('ReadWriteOnce'))
    return `${it} doesn't have the access mode \`ReadWriteOnce\`.`;
  return claim.status?.phase === 'Bound' ? undefined : `${it} isn't bound to a volume.`;
}
