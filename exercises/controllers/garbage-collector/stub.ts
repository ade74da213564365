import {
  ClusterObjects,
  type ClusterObjectsParts,
  type Controller,
  type KubernetesObject,
  NotImplemented,
  type OwnerReference,
  type Stored,
  type WorkQueue,
} from 'course/kit';

/** The state of an owner, as seen by an object that refers to it. */
export type OwnerState = 'solid' | 'waiting' | 'absent';

/**
 * Whether the object is being deleted in the foreground, and so is waiting for its dependents to go.
 *
 * Upstream: kubernetes v1.32, pkg/controller/garbagecollector/graph_builder.go, beingDeleted and hasDeleteDependentsFinalizer.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/garbagecollector/graph_builder.go
 */
export function isWaiting(object: KubernetesObject): boolean {
  // TODO step 1, Owners (rule 1).
  throw new NotImplemented('step 1: isWaiting');
}

/**
 * The state of the owner in this reference. `found` is the object that now has its kind and name, if any.
 *
 * Upstream: kubernetes v1.32, pkg/controller/garbagecollector/garbagecollector.go, isDangling and classifyReferences.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/garbagecollector/garbagecollector.go
 */
export function ownerState(
  reference: OwnerReference,
  found: KubernetesObject | undefined,
): OwnerState {
  // TODO step 1, Owners (rules 2 and 3).
  throw new NotImplemented('step 1: ownerState');
}

/**
 * Who owns what, by uid. An owner can be in the graph before it has been seen.
 *
 * Upstream: kubernetes v1.32, pkg/controller/garbagecollector/graph.go and graph_builder.go.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/garbagecollector/graph.go
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/garbagecollector/graph_builder.go
 */
export class OwnershipGraph {
  // TODO step 2: What does the graph need to store?

  /** Replaces the object's owners. */
  setOwners(uid: string, owners: readonly string[]): void {
    // TODO step 2, The graph (rule 4).
    throw new NotImplemented('step 2: setOwners');
  }

  ownersOf(uid: string): string[] {
    // TODO step 2, The graph (rule 5).
    throw new NotImplemented('step 2: ownersOf');
  }

  dependentsOf(uid: string): string[] {
    // TODO step 2, The graph (rule 5).
    throw new NotImplemented('step 2: dependentsOf');
  }
}

/**
 * Deletes objects that have lost all their owners.
 *
 * Upstream: kubernetes v1.32, pkg/controller/garbagecollector/garbagecollector.go.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/garbagecollector/garbagecollector.go
 */
export class GarbageCollector implements Controller {
  /** The uids of objects to check. */
  readonly #queue: WorkQueue;
  /** Given: all objects, by uid. */
  readonly #objects: ClusterObjects;
  readonly #graph = new OwnershipGraph();

  constructor(parts: ClusterObjectsParts) {
    this.#queue = parts.queue;
    this.#objects = new ClusterObjects(parts);
  }

  /** Provided: updates the graph, then reconciles the object with this uid. */
  sync(uid: string): undefined {
    for (const change of this.#objects.takeChanges()) this.#change(change.uid, change.owners);
    const object = this.#objects.get(uid);
    if (!object) return;
    const { deletionTimestamp, finalizers = [] } = object.metadata;
    if (!deletionTimestamp) this.#judge(object);
    else if (finalizers.includes('orphan')) this.#leaveOrphans(object);
    else if (isWaiting(object)) this.#awaitDependents(object);
  }

  /** Handles a changed object. `owners` holds the uids of its current owners, and is empty if the object is gone. */
  #change(uid: string, owners: readonly string[]): void {
    // TODO step 3, Neighbors (rule 6).
    throw new NotImplemented('step 3: #change');
  }

  /** Decides whether to keep an object that nobody has deleted. */
  #judge(object: Stored): void {
    // TODO step 4, Absent owners (rules 7 to 9).
    // TODO step 5, Foreground (rules 11 and 12): owners may also be waiting.
    throw new NotImplemented('step 4: #judge');
  }

  /** Releases an owner that's being deleted in the foreground, once no dependent blocks it. */
  #awaitDependents(owner: Stored): void {
    // TODO step 5, Foreground (rule 10).
    throw new NotImplemented('step 5: #awaitDependents');
  }

  /** Handles an owner that's being deleted while its dependents are kept. */
  #leaveOrphans(owner: Stored): void {
    // TODO step 6, Orphans (rules 13 and 14).
    throw new NotImplemented('step 6: #leaveOrphans');
  }

  /** Provided: an object's dependents, according to the graph and the cache. */
  #dependentsOf({ metadata }: Stored): Stored[] {
    return this.#graph.dependentsOf(metadata.uid).flatMap((uid) => this.#objects.get(uid) ?? []);
  }
}

/** Provided: an object's owner references. */
function referencesOf({ metadata }: Stored): OwnerReference[] {
  return metadata.ownerReferences ?? [];
}
