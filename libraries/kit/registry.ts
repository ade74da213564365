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
 * Reports whether an object matches the selectors, if there are any. Throws ApiError 400 if one is invalid.
 * Upstream: apiserver pkg/storage/selection_predicate.go, SelectionPredicate.
 */
export type ObjectMatcher = (object: KubernetesObject, selection: ObjectSelection) => boolean;

/**
 * The behavior specific to one resource. Everything else is shared. Every hook is optional, and none modifies its
 * arguments: it returns a copy instead.
 * Upstream: apiserver pkg/registry/rest (RESTCreateStrategy, RESTUpdateStrategy, RESTGracefulDeleteStrategy).
 */
export interface ResourceStrategy {
  readonly resource: ApiResource;
  /** Fills in defaults, such as `replicas: 1`. */
  default?(object: Unstructured): Unstructured;
  /**
   * Applies cluster policy to the object, or rejects it with ApiError (usually 403). `old` is the stored object, absent for
   * a create.
   */
  admit?(object: Unstructured, old?: Stored<Unstructured>): Unstructured;
  /** Returns all validation errors, or []. `old` is as in `admit`, for checking immutable fields. */
  validate?(object: Unstructured, old?: Stored<Unstructured>): readonly FieldError[];
  /** Returns the seconds allowed for termination after a first delete (0 without this hook). `asked` is the client's request. */
  gracePeriodSeconds?(object: Stored<Unstructured>, asked?: number): number;
}

/**
 * Handles all requests for one resource, after they have passed the access checks.
 *
 * `namespace` is '' for cluster-scoped resources. In `list` and `watch`, '' means all namespaces. A rejected request throws
 * ApiError, and etcd errors propagate unchanged. See Client for who owns the objects.
 * Upstream: apiserver pkg/registry/generic/registry/store.go, Store.
 */
export interface ResourceRegistry<T extends KubernetesObject = Unstructured> {
  /** Returns the latest version, or throws 404. */
  get(namespace: string, name: string): Stored<T>;
  /** Returns the matching objects and their revision. Throws 410 if that's compacted. */
  list(namespace?: string, options?: ListOptions): KubernetesList<Stored<T>>;
  /** Watches for changes after a revision. */
  watch(namespace?: string, options?: ResourceWatchOptions): Watch<T>;
  /** Creates an object. Throws 409 AlreadyExists or 422 Invalid. */
  create(object: T): Stored<T>;
  /** Replaces everything except the status. Throws 404, 409 Conflict or 422. */
  update(object: T): Stored<T>;
  /** Replaces only the status. Throws 404, 409 Conflict or 422. */
  updateStatus(object: T): Stored<T>;
  /** Starts or completes a deletion. Returns the object if it remains, or else undefined. Throws 404 or 409 Conflict. */
  delete(namespace: string, name: string, options?: DeleteOptions): Stored<T> | undefined;
}
