import { type Client, controllerOf } from 'course/kit';
import { findObject, isFinished } from '#kubernetes-logic';
import { setFinalizer } from '../set-finalizer.ts';
import { claimFinalizer, type StoredClaim } from './pod-claims.ts';

interface PodReference {
  readonly name: string;
  readonly uid: string;
}

/**
 * Removes the reservations of Pods that are done. After the last one, frees the devices, and deletes
 * the claim if it was created for that Pod.
 */
export function syncClaim(client: Client, namespace: string, name: string): void {
  const claim = findObject(client, 'resourceclaims', namespace, name);
  if (!claim) return;
  const { finalizers, deletionTimestamp } = claim.metadata;
  const current = claim.status?.reservedFor ?? [];
  const reservedFor = current.filter(
    (each) => each.apiGroup || each.resource !== 'pods' || !isPodDone(client, namespace, each),
  );
  const isUnused = reservedFor.length === 0;
  const hasShrunk = reservedFor.length < current.length;
  // Without the finalizer, the allocation wasn't made by the scheduler, so it stays.
  if (isUnused && (hasShrunk || deletionTimestamp) && finalizers?.includes(claimFinalizer))
    deallocate(client, claim);
  else if (hasShrunk)
    client.updateStatus('resourceclaims', { ...claim, status: { ...claim.status, reservedFor } });
  const owner = controllerOf(claim);
  if (
    isUnused &&
    !deletionTimestamp &&
    owner?.kind === 'Pod' &&
    isPodDone(client, namespace, owner)
  )
    client.delete('resourceclaims', namespace, name);
}

function deallocate(client: Client, claim: StoredClaim): void {
  client.updateStatus('resourceclaims', { ...claim, status: {} });
  setFinalizer(client, 'resourceclaims', claim, claimFinalizer, false);
}

/** Reports whether a Pod will never run a container again. A terminating Pod may still be running one. */
function isPodDone(client: Client, namespace: string, { name, uid }: PodReference): boolean {
  const pod = findObject(client, 'pods', namespace, name);
  if (pod?.metadata.uid !== uid) return true;
  if (pod.metadata.deletionTimestamp && !pod.spec?.nodeName) return true;
  return isFinished(pod);
}
