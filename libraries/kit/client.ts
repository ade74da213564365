import type { ResourceName, ResourceTypes } from './api-resources.ts';
import type { DeleteOptions, KubernetesList, Stored } from './kubernetes.ts';
import type { ListOptions, ResourceWatchOptions, Watch } from './list-watch.ts';

/** An object of the given resource, as returned by the server. */
export type StoredResource<R extends ResourceName> = Stored<ResourceTypes[R]>;

/**
 * A JSON Patch (a list of operations, RFC 6902), a JSON Merge Patch (RFC 7386), or a strategic merge patch, which follows
 * the Kubernetes rules for merging lists.
 */
export type Patch =
  | { readonly type: 'json'; readonly patch: readonly JsonPatchOperation[] }
  | { readonly type: 'merge'; readonly patch: object }
  | { readonly type: 'strategic'; readonly patch: object };

/** A JSON Patch operation. `path` and `from` are JSON pointers, such as `/metadata/labels/app`. */
export type JsonPatchOperation =
  | { op: 'add' | 'replace' | 'test'; path: string; value: unknown }
  | { op: 'remove'; path: string }
  | { op: 'move' | 'copy'; path: string; from: string };

/**
 * The apiserver client used by controllers, the scheduler and the kubelet. Every call is synchronous.
 *
 * - `namespace` is '' for cluster-scoped resources, such as nodes. In `list` and `watch`, '' means all namespaces.
 * - The server copies objects in both directions, so you own what you pass in and what you get back. (Objects from a Lister
 *   are shared, so copy those before modifying them.)
 * - A write returns the object as stored, with its new resourceVersion.
 * - Calls throw only ApiError. A missing object is always 404 NotFound.
 *
 * Upstream: apiserver pkg/registry/generic/registry/store.go.
 */
export interface Client {
  /** Returns the latest version of an object. */
  get<R extends ResourceName>(resource: R, namespace: string, name: string): StoredResource<R>;

  /** Returns all (or matching) objects and the revision they were read at. */
  list<R extends ResourceName>(
    resource: R,
    namespace?: string,
    options?: ListOptions,
  ): KubernetesList<StoredResource<R>>;

  /** Watches for changes after a revision. See ListWatcher.watch. */
  watch<R extends ResourceName>(
    resource: R,
    namespace: string,
    options: ResourceWatchOptions,
  ): Watch<ResourceTypes[R]>;

  /**
   * Creates an object in its `metadata.namespace`, or else `default`. The server sets uid, creationTimestamp,
   * resourceVersion and, with `generateName`, the name. It drops any status. Throws 409 AlreadyExists or 422 Invalid.
   */
  create<R extends ResourceName>(resource: R, object: ResourceTypes[R]): StoredResource<R>;

  /**
   * Replaces everything except the status. A stale `metadata.resourceVersion` throws 409 Conflict and changes nothing, so
   * reread and reconsider. Without one, the update is unconditional. A no-op update writes nothing and keeps the
   * resourceVersion.
   */
  update<R extends ResourceName>(resource: R, object: ResourceTypes[R]): StoredResource<R>;

  /** Replaces only the status. Checks the resourceVersion as `update` does. */
  updateStatus<R extends ResourceName>(resource: R, object: ResourceTypes[R]): StoredResource<R>;

  /**
   * Changes part of an object, or of its status if `subresource` is `status`. With `scale`, only `spec.replicas` may
   * change, and the caller needs permission for nothing more. The server reads, patches and writes the object, retrying if
   * another writer gets there first. Throws 409 Conflict if the patch contains a stale `metadata.resourceVersion`.
   */
  patch<R extends ResourceName>(
    resource: R,
    namespace: string,
    name: string,
    patch: Patch,
    subresource?: 'status' | 'scale',
  ): StoredResource<R>;

  /**
   * Deletes an object. One with finalizers or a grace period (Pods) remains, with a deletionTimestamp, until it's released.
   * Throws 409 Conflict if the `preconditions` (uid, resourceVersion) fail.
   */
  delete(resource: ResourceName, namespace: string, name: string, options?: DeleteOptions): void;

  /** Assigns a Pod to a node (POST pods/<name>/binding). Throws 409 Conflict if it has one or is being deleted. */
  bind(namespace: string, pod: string, node: string): void;
}
