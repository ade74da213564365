import { claimsOf, type PersistentVolumeClaim, type Pod, type Volume } from 'course/kit';

/** Returns the name of the claim behind one of a Pod's volumes, or undefined if it has none. */
export function getVolumeClaimName(pod: Pod, volume: Volume): string | undefined {
  return claimsOf({ ...pod, spec: { containers: [], volumes: [volume] } })[0];
}

/** Returns true if the claim with this name is for one of the Pod's ephemeral volumes. */
export function isEphemeralClaim(pod: Pod, name: string | undefined): boolean {
  const { volumes = [] } = pod.spec ?? {};
  return volumes.some((volume) => volume.ephemeral && getVolumeClaimName(pod, volume) === name);
}

/**
 * Returns why a Pod may not use a claim. An unrelated claim can happen to have the name of an
 * ephemeral volume's claim, and its data must not be mounted.
 * Upstream: kubernetes component-helpers/storage/ephemeral, VolumeIsForPod.
 */
export function findOwnerError(pod: Pod, { metadata }: PersistentVolumeClaim): string | undefined {
  const { namespace, name, uid } = pod.metadata ?? {};
  const isOwner = metadata?.ownerReferences?.some((each) => each.controller && each.uid === uid);
  if (isOwner || !isEphemeralClaim(pod, metadata?.name)) return undefined;
  return `PVC ${namespace}/${metadata?.name} was not created for pod ${namespace}/${name} (pod is not owner)`;
}
