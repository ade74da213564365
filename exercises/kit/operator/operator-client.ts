import type { Patch } from '../client.ts';
import type {
  ConfigMap,
  DeleteOptions,
  Deployment,
  KubernetesList,
  Service,
  Stored,
} from '../kubernetes.ts';
import type { ListOptions } from '../list-watch.ts';
import type { Website } from './website.ts';

/** Maps each resource that the Website operator can read and write to the type of its objects. */
export interface OperatorTypes {
  'websites.course.example': Website;
  configmaps: ConfigMap;
  deployments: Deployment;
  services: Service;
}

/** The name of a resource that the operator can access. */
export type OperatorResource = keyof OperatorTypes;

/**
 * A `Client` for the operator's resources. Every call is synchronous, and either returns the latest
 * state or throws ApiError.
 */
export interface OperatorClient {
  /** Returns an object. Throws 404 NotFound if it doesn't exist. */
  get<R extends OperatorResource>(
    resource: R,
    namespace: string,
    name: string,
  ): Stored<OperatorTypes[R]>;

  /** Lists objects. The namespace '' means all namespaces. */
  list<R extends OperatorResource>(
    resource: R,
    namespace?: string,
    options?: ListOptions,
  ): KubernetesList<Stored<OperatorTypes[R]>>;

  /**
   * Creates an object, which needs a `metadata.name` or `metadata.generateName`. Throws 409
   * AlreadyExists if the name is taken.
   */
  create<R extends OperatorResource>(
    resource: R,
    object: OperatorTypes[R],
  ): Stored<OperatorTypes[R]>;

  /**
   * Replaces everything except the status. Throws 409 Conflict if the object has a stale
   * `metadata.resourceVersion`.
   */
  update<R extends OperatorResource>(
    resource: R,
    object: OperatorTypes[R],
  ): Stored<OperatorTypes[R]>;

  /** Replaces only the status. Throws 409 Conflict as `update` does. */
  updateStatus<R extends OperatorResource>(
    resource: R,
    object: OperatorTypes[R],
  ): Stored<OperatorTypes[R]>;

  /**
   * Changes part of an object. The patch is rejected if it contains a `metadata.resourceVersion` or
   * `metadata.uid` that doesn't match the object's. Custom resources don't support strategic merge
   * patches.
   */
  patch<R extends OperatorResource>(
    resource: R,
    namespace: string,
    name: string,
    patch: Patch,
    subresource?: 'status',
  ): Stored<OperatorTypes[R]>;

  /**
   * Deletes an object. One with finalizers remains, with a `deletionTimestamp`. Throws 409 Conflict
   * if the `preconditions` aren't met.
   */
  delete(
    resource: OperatorResource,
    namespace: string,
    name: string,
    options?: DeleteOptions,
  ): void;
}
