import { posix } from 'node:path';
import type { Pod, Stored, VolumeMount } from 'course/kit';
import { t } from '../../../text/messages.ts';
import type { GoalCluster } from './goal-cluster.ts';
import { toNanoValue } from './quantities.ts';

/**
 * Finds the innermost volume mount that contains this directory. Without a `containerName`, any
 * container matches, so the first one is used.
 */
export function findMountAt(
  pod: Pod,
  folder: string,
  containerName?: string,
): VolumeMount | undefined {
  const container = pod.spec?.containers.find((each) => each.name === (containerName ?? each.name));
  const rootOf = ({ mountPath }: VolumeMount) => posix.join('/', mountPath, '/');
  return container?.volumeMounts
    ?.filter((mount) => `${folder}/`.startsWith(rootOf(mount)))
    .sort((a, b) => rootOf(b).length - rootOf(a).length)[0];
}

/**
 * Returns the name of the PersistentVolumeClaim that backs this directory. Ephemeral volumes don't
 * count, because they're deleted with the Pod.
 */
export function findClaimAt(pod: Pod, folder: string, container?: string): string | undefined {
  const mount = findMountAt(pod, folder, container);
  const volume = pod.spec?.volumes?.find(({ name }) => name === mount?.name);
  return volume?.persistentVolumeClaim?.claimName;
}

/** Checks that a StatefulSet's Pod mounts this directory from the claim that's named after it. */
export function checkOwnClaim(pod: Stored<Pod>, folder: string): string | undefined {
  const { name } = pod.metadata;
  const claim = findClaimAt(pod, folder);
  if (!claim) return t("In `{name}`, `{folder}` isn't mounted from a claim.", { name, folder });
  if (claim === `${findMountAt(pod, folder)?.name}-${name}`) return undefined;
  return t("The claim `{claim}` isn't one that the StatefulSet creates just for `{name}`.", {
    claim,
    name,
  });
}

/**
 * Checks that a claim requests this size with `ReadWriteOnce` and is bound. Returns the first
 * problem.
 */
export async function checkClaim(
  cluster: GoalCluster,
  name: string,
  size: string,
): Promise<string | undefined> {
  const claim = await cluster.get('persistentvolumeclaims', name);
  if (!claim) return t('There is no PersistentVolumeClaim `{name}`.', { name });
  if (claim.metadata.deletionTimestamp) return t('The claim `{name}` is being deleted.', { name });
  const requested = String(claim.spec?.resources?.requests?.storage ?? 0);
  if (toNanoValue(requested) !== toNanoValue(size))
    return t('The claim `{name}` requests {requested} instead of {size}.', {
      name,
      requested,
      size,
    });
  if (!claim.spec?.accessModes?.includes('ReadWriteOnce'))
    return t("The claim `{name}` doesn't have the access mode `ReadWriteOnce`.", { name });
  return claim.status?.phase === 'Bound'
    ? undefined
    : t("The claim `{name}` isn't bound to a volume.", { name });
}
