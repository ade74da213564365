import type { ApiResource } from './api-resources.ts';
import type { FieldError } from './field-error.ts';
import type {
  DeleteOptions,
  KubernetesList,
  KubernetesObject,
  Stored,
  Unstructured,
} from './kubernetes.ts';
import type { ListOptions, ResourceWatchOptions, Watch } from './list-watch.ts';

/** The fields of ListOptions and ResourceWatchOptions that select objects. */
export type ObjectSelection = Pick<ListOptions, 'labelSelector' | 'fieldSelector'>;

/**
 * Reports whether an object matches a selection's selector strings. With no selectors, every object
 * matches. Throws ApiError 400 if a selector is invalid.
 * Upstream: apiserver pkg/storage/selection_predicate.go, SelectionPredicate.
 */
export type ObjectMatcher = (object: KubernetesObject, selection: ObjectSelection) => boolean;

/**
 * The behavior that is specific to one resource. Everything else is shared by all resources. Every
 * hook is optional, and omitting one means no special handling. Hooks never modify their arguments;
 * they return a modified copy.
 * Upstream: apiserver pkg/registry/rest (RESTCreateStrategy, RESTUpdateStrategy, RESTGracefulDeleteStrategy).
 */
export interface ResourceStrategy {
  readonly resource: ApiResource;
  /** Fills in defaults, such as `replicas: 1`. */
  default?(object: Unstructured): Unstructured;
  /**
   * Applies the cluster's policies to the object, or rejects it by throwing ApiError (usually 403).
   * `old` is the stored object, and is absent for a create.
   */
  admit?(object: Unstructured, old?: Stored<Unstructured>): Unstructured;
  /**
   * Returns all validation errors, or an empty array if there are none. `old` is the same as in
   * `admit`, and is used to check immutable fields.
   */
  validate?(object: Unstructured, old?: Stored<Unstructured>): readonly FieldError[];
  /**
   * Returns how many seconds the object has to terminate after its first delete. `asked` is the
   * period that the client requested. Without this hook, the period is 0.
   */
  gracePeriodSeconds?(object: Stored<Unstructured>, asked?: number): number;
}

/**
 * Handles all requests for one resource, after they have passed the access checks.
 *
 * `namespace` is '' for cluster-scoped resources. In `list` and `watch`, '' means all namespaces. A
 * rejected request throws ApiError, and etcd errors propagate unchanged. See Client for who owns
 * the objects.
 * Upstream: apiserver pkg/registry/generic/registry/store.go, Store.
 */
export interface ResourceRegistry<T extends KubernetesObject = Unstructured> {
  /** Returns the latest version of an object. Throws 404 if it doesn't exist. */
  get(namespace: string, name: string): Stored<T>;
  /**
   * Returns the objects that match the options and the revision they were read at. Throws 410 if
   * that has been compacted.
   */
  list(namespace?: string, options?: ListOptions): KubernetesList<Stored<T>>;
  /** Watches for changes after a revision. */
  watch(namespace?: string, options?: ResourceWatchOptions): Watch<T>;
  /** Creates an object. Throws 409 AlreadyExists or 422 Invalid. */
  create(object: T): Stored<T>;
  /** Replaces everything except the status. Throws 404, 409 Conflict or 422. */
  update(object: T): Stored<T>;
  /** Replaces only the status. Throws 404, 409 Conflict or 422. */
  updateStatus(object: T): Stored<T>;
  /**
   * Deletes an object, or starts its deletion. Returns the object if it remains for now, or
   * undefined if it's gone. Throws 404 or 409 Conflict.
   */
  delete(namespace: string, name: string, options?: DeleteOptions): Stored<T> | undefined;
}
