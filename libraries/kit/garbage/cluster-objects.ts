import { groupOf } from '../api-group.ts';
import { type ApiResource, apiResources, type ResourceName } from '../api-resources.ts';
import { bindMethods } from '../bind-methods.ts';
import type { Client } from '../client.ts';
import type { Informer } from '../controller/informer.ts';
import type { WorkQueue } from '../controller/work-queue.ts';
import { deepEqual } from '../equality.ts';
import type { KubernetesObject, OwnerReference, Stored } from '../kubernetes.ts';
import { unlessGone } from '../unless-gone.ts';

/** The dependencies of a ClusterObjects. */
export interface ClusterObjectsParts {
  readonly client: Client;
  /** Receives the uid of every object that changes. */
  readonly queue: WorkQueue;
  /** The caches of all objects that can own or be owned, keyed by resource, such as `pods` or `nodes`. */
  readonly informers: { readonly [R in ResourceName]?: Informer };
  /** The custom resources, if any. */
  readonly defined?: DefinedKinds;
}

/** The cluster's custom resources. The client refers to them by names such as `widgets.example.com`. */
export interface DefinedKinds {
  /** Calls `take` with each current and future resource and its cache. The last one of a kind wins. */
  onResource(take: (type: ApiResource<ResourceName>, informer: Informer) => void): void;
}

/** An object was added, removed or changed in a way that affects its deletion. */
export interface ObjectChange {
  readonly uid: string;
  /** The uids of its current owners. Empty if the object is gone. */
  readonly owners: readonly string[];
}

interface CacheEntry {
  readonly resource: ResourceName;
  readonly object: Stored;
}

/**
 * Gives the garbage collector access to all objects by uid, regardless of kind. It reads and writes but makes no decisions.
 * A write succeeds only if the object still matches the cached version, and throws ApiError 409 otherwise.
 */
export class ClusterObjects {
  readonly #client: Client;
  readonly #queue: WorkQueue;
  readonly #cache = new Map<string, CacheEntry>();
  readonly #types: ApiResource<ResourceName>[] = Object.values(apiResources);
  #changes: ObjectChange[] = [];
  /** The copies handed out since the last `takeChanges`, so that an object keeps its identity during a sync. */
  #copies = new WeakMap<Stored, Stored>();

  constructor({ client, queue, informers, defined }: ClusterObjectsParts) {
    bindMethods(this, ClusterObjects);
    this.#client = client;
    this.#queue = queue;
    for (const [resource, informer] of Object.entries(informers) as [ResourceName, Informer][])
      this.#watch(resource, informer);
    defined?.onResource((type, informer) => {
      this.#types.push(type);
      this.#watch(type.resource, informer);
    });
  }

  /** Returns the changes since the last call, oldest first. */
  takeChanges(): readonly ObjectChange[] {
    const changes = this.#changes;
    this.#changes = [];
    this.#copies = new WeakMap();
    return changes;
  }

  /** Returns a copy of the cached object, or undefined if it's gone or hasn't been seen yet. */
  get(uid: string): Stored | undefined {
    const object = this.#cache.get(uid)?.object;
    if (object && !this.#copies.has(object)) this.#copies.set(object, copyForReader(object));
    return object && this.#copies.get(object);
  }

  /**
   * Returns the object that currently has the reference's kind and name, or undefined if there is none. It may have a
   * different uid, in which case it isn't the owner. For a namespaced kind, only the namespace of `dependent` is searched.
   * Because the cache may lag, an owner that isn't cached is looked up in the apiserver.
   */
  findOwner(reference: OwnerReference, dependent: Stored): KubernetesObject | undefined {
    const { uid, name } = reference;
    const { namespace = '' } = dependent.metadata;
    const type = this.#findType(reference);
    // There is no way to check on such an owner, so assume that it exists.
    if (!type || (type.namespaced && !namespace)) return { metadata: { name, uid } };
    const ownerNamespace = type.namespaced ? namespace : '';
    const entry = this.#cache.get(uid);
    const isCachedOwner =
      entry?.resource === type.resource &&
      entry.object.metadata.name === name &&
      (entry.object.metadata.namespace ?? '') === ownerNamespace;
    return isCachedOwner
      ? this.get(uid)
      : unlessGone(() => this.#client.get(type.resource, ownerNamespace, name) as Stored);
  }

  /** Replaces the object's owner references. */
  setOwners(object: Stored, ownerReferences: readonly OwnerReference[]): void {
    this.#patch(object, { ownerReferences });
  }

  /** Removes a finalizer. A deleted object disappears when its last finalizer is removed. */
  release(object: Stored, finalizer: string): void {
    const finalizers = object.metadata.finalizers?.filter((each) => each !== finalizer);
    this.#patch(object, { finalizers });
  }

  /** Deletes the object. With `Foreground`, it gets the `foregroundDeletion` finalizer and waits for its dependents. */
  delete(object: Stored, propagationPolicy?: 'Foreground'): void {
    const { uid, resourceVersion, namespace = '', name } = object.metadata;
    const resource = this.#cache.get(uid)?.resource;
    if (!resource) return;
    const preconditions = { uid, resourceVersion };
    const options = { preconditions, ...(propagationPolicy && { propagationPolicy }) };
    unlessGone(() => this.#client.delete(resource, namespace, name, options));
  }

  #patch({ metadata }: Stored, change: object): void {
    const { uid, resourceVersion, namespace = '', name } = metadata;
    const resource = this.#cache.get(uid)?.resource;
    if (!resource) return;
    const patch = { metadata: { uid, resourceVersion, ...change } };
    unlessGone(() => this.#client.patch(resource, namespace, name, { type: 'merge', patch }));
  }

  #watch(resource: ResourceName, informer: Informer): void {
    informer.addEventHandler({
      onAdd: (object) => this.#store({ resource, object }),
      onUpdate: (before, object) => {
        // The old object is gone, and a new one has taken its name.
        if (before.metadata.uid !== object.metadata.uid) this.#forget(before);
        this.#store({ resource, object });
      },
      onDelete: (deleted) => this.#forget('lastKnown' in deleted ? deleted.lastKnown : deleted),
    });
  }

  /** Matches on group and kind, ignoring the version in the reference. */
  #findType({ apiVersion, kind }: OwnerReference): ApiResource<ResourceName> | undefined {
    const group = groupOf({ apiVersion });
    return this.#types.findLast((type) => type.kind === kind && type.group === group);
  }

  #store(entry: CacheEntry): void {
    const { metadata } = entry.object;
    const before = this.#cache.get(metadata.uid)?.object;
    this.#cache.set(metadata.uid, entry);
    if (deepEqual(pickGcFields(before), pickGcFields(entry.object))) return;
    this.#recordChange(metadata.uid, metadata.ownerReferences);
  }

  #forget({ metadata }: Stored): void {
    this.#cache.delete(metadata.uid);
    this.#recordChange(metadata.uid);
  }

  #recordChange(uid: string, references: readonly OwnerReference[] = []): void {
    this.#changes.push({ uid, owners: references.map((each) => each.uid) });
    this.#queue.add(uid);
  }
}

/** Copies only what garbage collection depends on, because one sync may read thousands of Pods. */
function copyForReader(object: Stored): Stored {
  const metadata = { ...object.metadata };
  metadata.finalizers &&= [...metadata.finalizers];
  metadata.ownerReferences &&= metadata.ownerReferences.map((each) => ({ ...each }));
  return { ...object, metadata };
}

/** Returns the fields that affect garbage collection. */
function pickGcFields(object: Stored | undefined) {
  const { deletionTimestamp, finalizers = [], ownerReferences = [] } = object?.metadata ?? {};
  return { isDeleted: Boolean(deletionTimestamp), finalizers, ownerReferences };
}
