import {
  ClusterObjects,
  type ClusterObjectsParts,
  type Controller,
  type KubernetesObject,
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
 */
export function isWaiting({ metadata }: KubernetesObject): boolean {
  const isHeld = metadata?.finalizers?.includes('foregroundDeletion');
  return Boolean(metadata?.deletionTimestamp && isHeld);
}

/**
 * The state of the owner in this reference. `found` is the object that now has its kind and name, if any.
 *
 * Upstream: kubernetes v1.32, pkg/controller/garbagecollector/garbagecollector.go, isDangling and classifyReferences.
 */
export function ownerState(
  reference: OwnerReference,
  found: KubernetesObject | undefined,
): OwnerState {
  // Compare uids, because an object that was deleted and recreated has the same name.
  if (found?.metadata?.uid !== reference.uid) return 'absent';
  return isWaiting(found) ? 'waiting' : 'solid';
}

/**
 * Who owns what, by uid. An owner can be in the graph before it has been seen.
 *
 * Upstream: kubernetes v1.32, pkg/controller/garbagecollector/graph.go and graph_builder.go.
 */
export class OwnershipGraph {
  readonly #owners = new Map<string, ReadonlySet<string>>();
  readonly #dependents = new Map<string, Set<string>>();

  /** Replaces the object's owners. */
  setOwners(uid: string, owners: readonly string[]): void {
    for (const owner of this.ownersOf(uid)) {
      const dependents = this.#dependents.get(owner)!;
      dependents.delete(uid);
      if (dependents.size === 0) this.#dependents.delete(owner);
    }
    for (const owner of owners)
      this.#dependents.set(owner, (this.#dependents.get(owner) ?? new Set()).add(uid));
    this.#owners.set(uid, new Set(owners));
    if (owners.length === 0) this.#owners.delete(uid);
  }

  ownersOf(uid: string): string[] {
    return [...(this.#owners.get(uid) ?? [])];
  }

  dependentsOf(uid: string): string[] {
    return [...(this.#dependents.get(uid) ?? [])];
  }
}

/**
 * Deletes objects that have lost all their owners.
 *
 * Upstream: kubernetes v1.32, pkg/controller/garbagecollector/garbagecollector.go.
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
    const neighbours = [...this.#graph.ownersOf(uid), ...this.#graph.dependentsOf(uid)];
    this.#graph.setOwners(uid, owners);
    for (const each of neighbours) this.#queue.add(each);
  }

  /** Decides whether to keep an object that nobody has deleted. */
  #judge(object: Stored): void {
    const references = referencesOf(object);
    const states = references.map((each) =>
      ownerState(each, this.#objects.findOwner(each, object)),
    );
    const solid = references.filter((_, i) => states[i] === 'solid');
    if (solid.length === references.length) return;
    if (solid.length > 0) this.#objects.setOwners(object, solid);
    else if (states.includes('waiting')) this.#deleteBranch(object);
    else this.#objects.delete(object);
  }

  /** Deletes an object that an owner is waiting for, so that the owner also waits for the object's dependents. */
  #deleteBranch(object: Stored): void {
    const references = referencesOf(object);
    const dependents = this.#dependentsOf(object);
    const blocks = references.some((each) => each.blockOwnerDeletion);
    if (dependents.length === 0) this.#objects.delete(object);
    else if (blocks && dependents.some(isWaiting))
      this.#objects.setOwners(object, references.map(unblock));
    else this.#objects.delete(object, 'Foreground');
  }

  /** Releases an owner that's being deleted in the foreground, once no dependent blocks it. */
  #awaitDependents(owner: Stored): void {
    const { uid } = owner.metadata;
    const blocks = (dependent: Stored) =>
      referencesOf(dependent).some((each) => each.uid === uid && each.blockOwnerDeletion);
    if (!this.#dependentsOf(owner).some(blocks)) this.#objects.release(owner, 'foregroundDeletion');
  }

  /** Handles an owner that's being deleted while its dependents are kept. */
  #leaveOrphans(owner: Stored): void {
    const { uid } = owner.metadata;
    for (const dependent of this.#dependentsOf(owner)) {
      const others = referencesOf(dependent).filter((each) => each.uid !== uid);
      this.#objects.setOwners(dependent, others);
    }
    this.#objects.release(owner, 'orphan');
  }

  /** Provided: an object's dependents, according to the graph and the cache. */
  #dependentsOf({ metadata }: Stored): Stored[] {
    return this.#graph.dependentsOf(metadata.uid).flatMap((uid) => this.#objects.get(uid) ?? []);
  }
}

function unblock(reference: OwnerReference): OwnerReference {
  return { ...reference, blockOwnerDeletion: false };
}

/** Provided: an object's owner references. */
function referencesOf({ metadata }: Stored): OwnerReference[] {
  return metadata.ownerReferences ?? [];
}
