import type { KubernetesObject, Stored } from '../kubernetes.ts';

/**
 * A cache of all the objects of one resource. It reflects the last event received, so it may lag behind the server. The
 * objects may be shared with other readers, so copy one with `structuredClone` before modifying it. Two reads may also
 * return separate copies, so compare objects by `metadata.uid` instead of with `===`.
 * Upstream: client-go listers and tools/cache/store.go.
 */
export interface Lister<T extends KubernetesObject = KubernetesObject> {
  /** Returns the cached object or undefined. `namespace` is '' for cluster-scoped resources. */
  get(namespace: string, name: string): Stored<T> | undefined;
  /** Returns all objects, or those in one namespace, in no particular order. */
  list(namespace?: string): Stored<T>[];
}

/**
 * The last known state of an object that was deleted while the watch was broken, which only the next list revealed.
 * client-go calls it DeletedFinalStateUnknown.
 */
export interface Tombstone<T extends KubernetesObject = KubernetesObject> {
  readonly key: string;
  readonly lastKnown: Stored<T>;
}

/**
 * Receives an informer's notifications one at a time, after the cache is updated, in revision order per object. Handlers
 * must be quick and not throw, so enqueue the key and return. Don't modify the objects, which belong to the cache.
 * Upstream: client-go tools/cache/controller.go, ResourceEventHandler.
 */
export interface ResourceEventHandler<T extends KubernetesObject = KubernetesObject> {
  onAdd?(object: Stored<T>, isInInitialList: boolean): void;
  /** Also called without a change, on each resync and relist after a broken watch. Compare resourceVersions. */
  onUpdate?(before: Stored<T>, after: Stored<T>): void;
  /** Receives a Tombstone (which has `lastKnown`) if the deletion itself was missed. */
  onDelete?(object: Stored<T> | Tombstone<T>): void;
}

/** A cache that stays current using list and watch, and reports changes. A controller gets one per resource. */
export interface Informer<T extends KubernetesObject = KubernetesObject> extends Lister<T> {
  /** Registers a handler for all future changes. It first receives an add for every object in the cache. */
  addEventHandler(handler: ResourceEventHandler<T>): void;
  /** Reports whether the first list is cached. Controllers wait for this, since an empty cache isn't an empty cluster. */
  hasSynced(): boolean;
}
