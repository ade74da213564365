import type { Expectations } from '../controller/expectations.ts';
import type { Informer } from '../controller/informer.ts';
import { controllerOf, keyOf } from '../controller/object-key.ts';
import type { WorkQueue } from '../controller/work-queue.ts';
import { deepEqual } from '../equality.ts';
import type { Pod, ReplicaSet, Stored } from '../kubernetes.ts';
import { matchesLabelSelector } from '../selectors.ts';

/** The caches to follow and the state to update. */
export interface FollowedCaches {
  readonly replicaSets: Informer<ReplicaSet>;
  readonly pods: Informer<Pod>;
  readonly queue: WorkQueue;
  readonly expectations: Expectations;
}

/** Handles the Pods of known ReplicaSets. `key` is the ReplicaSet's key, and `podKey` is the Pod's. */
export interface OwnedPodHandler {
  /** Called when a new Pod appears in the cache. */
  podCreated(key: string): void;
  /** Called when a cached Pod is terminating or gone, possibly twice. */
  podDeleted(key: string, podKey: string): void;
}

/**
 * Notifies the handler of created and deleted Pods, and enqueues the affected ReplicaSets for all other changes. Those are
 * a ReplicaSet that changed, the owner of a Pod that changed, and any that would adopt an orphan.
 * Upstream: kubernetes v1.32, pkg/controller/replicaset/replica_set.go, addPod, updatePod and deletePod.
 */
export function followPods(caches: FollowedCaches, handler: OwnedPodHandler): void {
  followReplicaSets(caches);
  const { replicaSets, pods, queue } = caches;
  const enqueueOwner = (pod: Stored<Pod>) => {
    const key = ownerKey(replicaSets, pod);
    if (key !== undefined) queue.add(key);
  };
  const enqueueAdopters = (pod: Stored<Pod>) => {
    for (const candidate of replicaSets.list(pod.metadata.namespace)) {
      if (matchesLabelSelector(candidate.spec?.selector, pod.metadata.labels))
        queue.add(keyOf(candidate));
    }
  };
  const onPodDeleted = (pod: Stored<Pod>) => {
    const key = ownerKey(replicaSets, pod);
    if (key !== undefined) handler.podDeleted(key, keyOf(pod));
  };
  pods.addEventHandler({
    onAdd: (pod) => {
      const key = ownerKey(replicaSets, pod);
      if (pod.metadata.deletionTimestamp) onPodDeleted(pod);
      else if (key !== undefined) handler.podCreated(key);
      else if (!controllerOf(pod)) enqueueAdopters(pod);
    },
    onUpdate: (before, after) => {
      if (before.metadata.resourceVersion === after.metadata.resourceVersion) return;
      const ownerChanged = controllerOf(before)?.uid !== controllerOf(after)?.uid;
      if (ownerChanged) enqueueOwner(before);
      if (after.metadata.deletionTimestamp) onPodDeleted(after);
      else if (controllerOf(after)) enqueueOwner(after);
      else if (
        ownerChanged ||
        !deepEqual(before.metadata.labels ?? {}, after.metadata.labels ?? {})
      )
        enqueueAdopters(after);
    },
    onDelete: (gone) => onPodDeleted('lastKnown' in gone ? gone.lastKnown : gone),
  });
}

function followReplicaSets({ replicaSets, queue, expectations }: FollowedCaches): void {
  replicaSets.addEventHandler({
    onAdd: (replicaSet) => queue.add(keyOf(replicaSet)),
    onUpdate: (before, after) => {
      // It was deleted and recreated under the same name, so the old expectations will never be met.
      if (before.metadata.uid !== after.metadata.uid) expectations.forget(keyOf(before));
      queue.add(keyOf(after));
    },
    onDelete: (gone) => {
      const key = 'lastKnown' in gone ? gone.key : keyOf(gone);
      expectations.forget(key);
      queue.add(key);
    },
  });
}

/** Returns the key of the cached ReplicaSet that controls the Pod, matching on kind, name and uid. */
function ownerKey(replicaSets: Informer<ReplicaSet>, pod: Stored<Pod>): string | undefined {
  const owner = controllerOf(pod);
  if (owner?.kind !== 'ReplicaSet') return undefined;
  const replicaSet = replicaSets.get(pod.metadata.namespace ?? '', owner.name);
  return replicaSet?.metadata.uid === owner.uid ? keyOf(replicaSet) : undefined;
}
