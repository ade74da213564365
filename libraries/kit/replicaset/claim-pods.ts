import { ApiError, conflict } from '../api-error.ts';
import { apiResources } from '../api-resources.ts';
import type { Client, Patch } from '../client.ts';
import type { Lister } from '../controller/informer.ts';
import type { Pod, ReplicaSet, Stored } from '../kubernetes.ts';
import { adoptPatch, releasePatch } from './pod-ownership.ts';

/** What a ReplicaSet does with a Pod: count it as its own, adopt it, release it or leave it alone. */
export type PodClaim = 'count' | 'adopt' | 'release' | 'leave';

const validClaims: readonly PodClaim[] = ['count', 'adopt', 'release', 'leave'];

/** Decides what a ReplicaSet does with a Pod in its namespace. */
export type DecidePodClaim = (replicaSet: Stored<ReplicaSet>, pod: Stored<Pod>) => PodClaim;

/**
 * Adopts and releases Pods as `decide` says (unless the ReplicaSet is being deleted), and returns its own. Throws the first
 * ApiError after trying every Pod, or TypeError if `decide` returns an invalid value.
 * Upstream: kubernetes v1.32, pkg/controller/controller_ref_manager.go, ClaimPods.
 */
export function claimPods(
  client: Client,
  pods: Lister<Pod>,
  replicaSet: Stored<ReplicaSet>,
  decide: DecidePodClaim,
): Stored<Pod>[] {
  const { namespace, deletionTimestamp } = replicaSet.metadata;
  const decided = pods
    .list(namespace)
    .map((pod) => ({ pod, claim: validateClaim(decide(replicaSet, pod)) }))
    .filter(({ claim }) => claim === 'count' || !deletionTimestamp);
  if (decided.some(({ claim }) => claim === 'adopt')) assertNotDeleted(client, replicaSet);
  const claimed: Stored<Pod>[] = [];
  const errors: ApiError[] = [];
  for (const { pod, claim } of decided) {
    try {
      if (claim === 'release') patchPod(client, pod, releasePatch(replicaSet, pod), [404, 422]);
      else if (claim === 'count') claimed.push(pod);
      else if (claim === 'adopt' && patchPod(client, pod, adoptPatch(replicaSet, pod), [404]))
        claimed.push(pod);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      errors.push(error);
    }
  }
  if (errors[0]) throw errors[0];
  return claimed;
}

/** Catches a case that `decide` forgot to handle. */
function validateClaim(claim: PodClaim): PodClaim {
  if (validClaims.includes(claim)) return claim;
  throw new TypeError(`expected one of ${validClaims.join(', ')} for a Pod, got ${claim}`);
}

/**
 * The cache may not show yet that the ReplicaSet is being deleted. If it is, it must not readopt Pods that the garbage
 * collector has orphaned.
 */
function assertNotDeleted(client: Client, { metadata: cached }: Stored<ReplicaSet>): void {
  const { metadata } = client.get('replicasets', cached.namespace ?? '', cached.name);
  if (metadata.uid !== cached.uid || metadata.deletionTimestamp)
    throw conflict(
      apiResources.replicasets,
      metadata.name,
      'it has been deleted or is being deleted',
    );
}

/** Returns false if the Pod is gone, as indicated by one of the status codes in `goneCodes`. */
function patchPod(
  client: Client,
  { metadata: { namespace = '', name } }: Stored<Pod>,
  patch: Patch,
  goneCodes: readonly number[],
): boolean {
  try {
    client.patch('pods', namespace, name, patch);
    return true;
  } catch (error) {
    if (error instanceof ApiError && goneCodes.includes(error.code)) return false;
    throw error;
  }
}
