import {
  ClusterObjects,
  type ClusterObjectsParts,
  type Controller,
  type KubernetesObject,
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
 */
export function isWaiting({ metadata }: KubernetesObject): boolean {
  const isHeld = metadata?.finalizers?.includes('foregroundDeletion');
  return Boolean(metadata?.deletionTimestamp && isHeld);
}

/**
 * What has become of the owner in this reference. `found` is the object that has its kind and name now, if there is one.
 *
 * Upstream: kubernetes v1.32, pkg/controller/garbagecollector/garbagecollector.go, isDangling and classifyReferences.
 */
export function ownerState(
  reference: OwnerReference,
  found: KubernetesObject | undefined,
): OwnerState {
  // By the uid: an object that was deleted and made anew has the same name.
  if (found?.metadata?.uid !== reference.uid) return 'absent';
  return isWaiting(found) ? 'waiting' : 'solid';
}

/**
 * Who owns whom, by uid. An owner can be in it before anybody has seen the owner.
 *
 * Upstream: kubernetes v1.32, pkg/controller/garbagecollector/graph.go and graph_builder.go.
 */
export class OwnershipGraph {
  readonly #owners = new Map<string, ReadonlySet<string>>();
  readonly #dependents = new Map<string, Set<string>>();

  /** From now on, the object has these owners and no others. */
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
    const neighbours = [...this.#graph.ownersOf(uid), ...this.#graph.dependentsOf(uid)];
    this.#graph.setOwners(uid, owners);
    for (const each of neighbours) this.#queue.add(each);
  }

  /** Decides whether an object stays that nobody has deleted. */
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

  /** Deletes an object for which an owner waits, so that this owner waits for its dependents, too. */
  #deleteBranch(object: Stored): void {
    const references = referencesOf(object);
    const dependents = this.#dependentsOf(object);
    const blocks = references.some((each) => each.blockOwnerDeletion);
    if (dependents.length === 0) this.#objects.delete(object);
    else if (blocks && dependents.some(isWaiting))
      this.#objects.setOwners(object, references.map(unblock));
    else this.#objects.delete(object, 'Foreground');
  }

  /** The owner is being deleted in the foreground. Lets it go when no dependent blocks it any more. */
  #awaitDependents(owner: Stored): void {
    const { uid } = owner.metadata;
    const blocks = (dependent: Stored) =>
      referencesOf(dependent).some((each) => each.uid === uid && each.blockOwnerDeletion);
    if (!this.#dependentsOf(owner).some(blocks)) this.#objects.release(owner, 'foregroundDeletion');
  }

  /** The owner is being deleted, and its dependents stay. */
  #leaveOrphans(owner: Stored): void {
    const { uid } = owner.metadata;
    for (const dependent of this.#dependentsOf(owner)) {
      const others = referencesOf(dependent).filter((each) => each.uid !== uid);
      this.#objects.setOwners(dependent, others);
    }
    this.#objects.release(owner, 'orphan');
  }

  /** Given: the dependents of an object, as the graph and the cache know them. */
  #dependentsOf({ metadata }: Stored): Stored[] {
    return this.#graph.dependentsOf(metadata.uid).flatMap((uid) => this.#objects.get(uid) ?? []);
  }
}

function unblock(reference: OwnerReference): OwnerReference {
  return { ...reference, blockOwnerDeletion: false };
}

/** Given: the references of an object to its owners. */
function referencesOf({ metadata }: Stored): OwnerReference[] {
  return metadata.ownerReferences ?? [];
}
