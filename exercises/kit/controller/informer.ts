import type { KubernetesObject, Stored } from '../kubernetes.ts';

/**
 * A cache of all the objects of one resource. It reflects the last event received, so it may lag
 * behind the server. The objects are shared with every other reader, so copy one with
 * `structuredClone` before modifying it.
 * Upstream: client-go listers and tools/cache/store.go.
 */
export interface Lister<T extends KubernetesObject = KubernetesObject> {
  /**
   * Returns the cached object, or undefined if there is none. `namespace` is '' for cluster-scoped
   * resources.
   */
  get(namespace: string, name: string): Stored<T> | undefined;
  /** Returns all objects, or those in one namespace, in no particular order. */
  list(namespace?: string): Stored<T>[];
}

/**
 * The last known state of an object whose deletion the informer missed. This happens when the watch
 * breaks and only the next list reveals that the object is gone. client-go calls it
 * DeletedFinalStateUnknown.
 */
export interface Tombstone<T extends KubernetesObject = KubernetesObject> {
  readonly key: string;
  readonly lastKnown: Stored<T>;
}

/**
 * Receives notifications from an informer. Handlers are called one at a time, after the cache has
 * been updated, and in revision order for each object. They must be quick and must not throw, so
 * add the key to a queue and return. Don't modify the objects, which belong to the cache.
 * Upstream: client-go tools/cache/controller.go, ResourceEventHandler.
 */
export interface ResourceEventHandler<T extends KubernetesObject = KubernetesObject> {
  onAdd?(object: Stored<T>, isInInitialList: boolean): void;
  /**
   * Also called when nothing has changed: on every resync, and on the relist after a broken watch.
   * Compare resourceVersions to detect this.
   */
  onUpdate?(before: Stored<T>, after: Stored<T>): void;
  /** Receives a Tombstone (which has `lastKnown`) if the deletion itself was missed. */
  onDelete?(object: Stored<T> | Tombstone<T>): void;
}

/**
 * A cache that stays up to date using list and watch, and notifies handlers of changes. A
 * controller receives one for each resource.
 */
export interface Informer<T extends KubernetesObject = KubernetesObject> extends Lister<T> {
  /** Registers a handler for all future changes. It first receives an add for every object in the cache. */
  addEventHandler(handler: ResourceEventHandler<T>): void;
  /**
   * Reports whether the initial list has been cached. Controllers wait for this, because an empty
   * cache doesn't mean an empty cluster.
   */
  hasSynced(): boolean;
}
