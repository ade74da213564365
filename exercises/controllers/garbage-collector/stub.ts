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

/** What an owner is to an object that refers to it. */
export type OwnerState = 'solid' | 'waiting' | 'absent';

/**
 * Is this object being deleted in the foreground? Then it waits until its dependents are gone.
 *
 * Upstream: kubernetes v1.32, pkg/controller/garbagecollector/graph_builder.go, beingDeleted and hasDeleteDependentsFinalizer.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/garbagecollector/graph_builder.go
 */
export function isWaiting(object: KubernetesObject): boolean {
  // TODO step 1, Owners (rule 1).
  throw new NotImplemented('step 1: isWaiting');
}

/**
 * What has become of the owner in this reference. `found` is the object that has its kind and name now, if there is one.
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
 * Who owns whom, by uid. An owner can be in it before anybody has seen the owner.
 *
 * Upstream: kubernetes v1.32, pkg/controller/garbagecollector/graph.go and graph_builder.go.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/garbagecollector/graph.go
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/garbagecollector/graph_builder.go
 */
export class OwnershipGraph {
  // TODO step 2: What must the graph remember?

  /** From now on, the object has these owners and no others. */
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
  /** Uids of objects to look at. */
  readonly #queue: WorkQueue;
  /** Given: all objects, by uid. */
  readonly #objects: ClusterObjects;
  readonly #graph = new OwnershipGraph();

  constructor(parts: ClusterObjectsParts) {
    this.#queue = parts.queue;
    this.#objects = new ClusterObjects(parts);
  }

  /** Given: brings the graph up to date, then decides about the object with this uid. */
  sync(uid: string): undefined {
    for (const change of this.#objects.takeChanges()) this.#change(change.uid, change.owners);
    const object = this.#objects.get(uid);
    if (!object) return;
    const { deletionTimestamp, finalizers = [] } = object.metadata;
    if (!deletionTimestamp) this.#judge(object);
    else if (finalizers.includes('orphan')) this.#leaveOrphans(object);
    else if (isWaiting(object)) this.#awaitDependents(object);
  }

  /** An object has changed. `owners` are the uids of its owners now; there are none if the object is gone. */
  #change(uid: string, owners: readonly string[]): void {
    // TODO step 3, Neighbours (rule 6).
    throw new NotImplemented('step 3: #change');
  }

  /** Decides whether an object stays that nobody has deleted. */
  #judge(object: Stored): void {
    // TODO step 4, Absent owners (rules 7 to 9).
    // TODO step 5, Foreground (rules 11 and 12): there can also be owners that wait.
    throw new NotImplemented('step 4: #judge');
  }

  /** The owner is being deleted in the foreground. Lets it go when no dependent blocks it any more. */
  #awaitDependents(owner: Stored): void {
    // TODO step 5, Foreground (rule 10).
    throw new NotImplemented('step 5: #awaitDependents');
  }

  /** The owner is being deleted, and its dependents stay. */
  #leaveOrphans(owner: Stored): void {
    // TODO step 6, Orphans (rules 13 and 14).
    throw new NotImplemented('step 6: #leaveOrphans');
  }

  /** Given: the dependents of an object, as the graph and the cache know them. */
  #dependentsOf({ metadata }: Stored): Stored[] {
    return this.#graph.dependentsOf(metadata.uid).flatMap((uid) => this.#objects.get(uid) ?? []);
  }
}

/** Given: the references of an object to its owners. */
function referencesOf({ metadata }: Stored): OwnerReference[] {
  return metadata.ownerReferences ?? [];
}
