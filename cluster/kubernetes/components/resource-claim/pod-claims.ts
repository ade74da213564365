// How Pods refer to ResourceClaims, for the scheduler, the controller and the kubelet.
// Upstream: dynamic-resource-allocation resourceclaim/resourceclaim.go.
import {
  controllerOf,
  keyOf,
  type Pod,
  type PodSpec,
  type ResourceClaimObject,
  type Stored,
} from 'course/kit';

export type StoredClaim = Stored<ResourceClaimObject>;
export type PodClaim = NonNullable<PodSpec['resourceClaims']>[number];
export type FindClaim = (namespace: string, name: string) => StoredClaim | undefined;

/** Keeps a claim that the scheduler has allocated until its devices are released. */
export const claimFinalizer = 'resource.kubernetes.io/delete-protection';

export function usesDevices({ spec }: Pod): boolean {
  return Boolean(spec?.resourceClaims?.length);
}

/** Returns the name of the ResourceClaim behind an entry of `spec.resourceClaims`, if it has one. */
export function getClaimName({ spec, status }: Pod, entryName: string): string | undefined {
  return [...(spec?.resourceClaims ?? []), ...(status?.resourceClaimStatuses ?? [])].find(
    ({ name, resourceClaimName }) => name === entryName && resourceClaimName,
  )?.resourceClaimName;
}

export function listClaimNames(pod: Pod): string[] {
  return (pod.spec?.resourceClaims ?? []).flatMap((entry) => getClaimName(pod, entry.name) ?? []);
}

/** Reports whether the controller has yet to create one of the Pod's claims from its template. */
export function awaitsGeneratedClaim(pod: Pod): boolean {
  return (pod.spec?.resourceClaims ?? []).some((entry) => !getClaimName(pod, entry.name));
}

/** Returns a Pod's claims, each only once, or a message that says why one isn't there. */
export function resolveClaims(pod: Pod, find: FindClaim): StoredClaim[] | string {
  const claims = new Map<string, StoredClaim>();
  for (const entry of pod.spec?.resourceClaims ?? []) {
    const name = getClaimName(pod, entry.name);
    if (!name) return `pod "${keyOf(pod)}": ResourceClaim not created yet`;
    const claim = find(pod.metadata?.namespace ?? '', name);
    if (!claim) return `resourceclaim.resource.k8s.io "${name}" not found`;
    if (entry.resourceClaimTemplateName && !isOwnedBy(claim, pod))
      return `ResourceClaim ${keyOf(claim)} was not created for pod ${keyOf(pod)} (pod is not owner)`;
    claims.set(name, claim);
  }
  return [...claims.values()];
}

export function isOwnedBy(claim: StoredClaim, { metadata }: Pod): boolean {
  return controllerOf(claim)?.uid === metadata?.uid;
}

export function isReservedFor({ status }: StoredClaim, { metadata }: Pod): boolean {
  return status?.reservedFor?.some(({ uid }) => uid === metadata?.uid) ?? false;
}

/** Returns the claim with the Pod added to its consumers. */
export function withReservation(claim: StoredClaim, { metadata }: Pod): StoredClaim {
  const { name = '', uid = '' } = metadata ?? {};
  const reservedFor = [...(claim.status?.reservedFor ?? []), { resource: 'pods', name, uid }];
  return { ...claim, status: { ...claim.status, reservedFor } };
}
