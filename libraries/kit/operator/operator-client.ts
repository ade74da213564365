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

/** The name of an operator's resource. */
export type OperatorResource = keyof OperatorTypes;

/** The operator's `Client`. Calls are synchronous, and return the latest state or throw ApiError. */
export interface OperatorClient {
  /** Returns an object, or throws 404 NotFound. */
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

  /** Creates an object with a `metadata.name` or `metadata.generateName`. Throws 409 AlreadyExists if the name is taken. */
  create<R extends OperatorResource>(
    resource: R,
    object: OperatorTypes[R],
  ): Stored<OperatorTypes[R]>;

  /** Replaces everything except the status. Throws 409 Conflict if the object has a stale `metadata.resourceVersion`. */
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
   * Changes part of an object. Fails if the patch's `metadata.resourceVersion` or `metadata.uid` doesn't match. Custom
   * resources don't support strategic patches.
   */
  patch<R extends OperatorResource>(
    resource: R,
    namespace: string,
    name: string,
    patch: Patch,
    subresource?: 'status',
  ): Stored<OperatorTypes[R]>;

  /** Deletes an object. One with finalizers remains, with a `deletionTimestamp`. Failed `preconditions` throw 409 Conflict. */
  delete(
    resource: OperatorResource,
    namespace: string,
    name: string,
    options?: DeleteOptions,
  ): void;
}
