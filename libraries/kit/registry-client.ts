import { ApiError, conflict, invalid, methodNotSupported } from './api-error.ts';
import { apiResources, type ResourceName, type ResourceTypes } from './api-resources.ts';
import { bindMethods } from './bind-methods.ts';
import type { Client, Patch, StoredResource } from './client.ts';
import type { Clock } from './clock.ts';
import type { DeleteOptions, KubernetesList, Pod, Stored, Unstructured } from './kubernetes.ts';
import type { ListOptions, ResourceWatchOptions, Watch } from './list-watch.ts';
import type { ResourceRegistry } from './registry.ts';
import { formatTime } from './time.ts';

/** Applies a patch to a stored object and returns the patched copy. Throws ApiError if the patch is invalid. */
export type Patcher = (object: Unstructured, patch: Patch, resource: ResourceName) => Unstructured;

/** A RegistryClient's dependencies. Without a patcher, patches fail with 405. */
export interface RegistryClientParts {
  /** Returns a resource's registry, always the same instance. Throws ApiError if the server has no such resource. */
  readonly registryOf: (resource: ResourceName) => ResourceRegistry;
  readonly clock: Clock;
  readonly patcher?: Patcher;
}

/** A Client that calls each resource's registry directly, with no network or access checks. */
export class RegistryClient implements Client {
  readonly #parts: RegistryClientParts;

  constructor(parts: RegistryClientParts) {
    bindMethods(this, RegistryClient);
    this.#parts = parts;
  }

  get<R extends ResourceName>(resource: R, namespace: string, name: string): StoredResource<R> {
    return this.#registry(resource).get(namespace, name);
  }

  list<R extends ResourceName>(
    resource: R,
    namespace?: string,
    options?: ListOptions,
  ): KubernetesList<StoredResource<R>> {
    return this.#registry(resource).list(namespace, options);
  }

  watch<R extends ResourceName>(
    resource: R,
    namespace: string,
    options: ResourceWatchOptions,
  ): Watch<ResourceTypes[R]> {
    return this.#registry(resource).watch(namespace, options);
  }

  create<R extends ResourceName>(resource: R, object: ResourceTypes[R]): StoredResource<R> {
    return this.#registry(resource).create(object);
  }

  update<R extends ResourceName>(resource: R, object: ResourceTypes[R]): StoredResource<R> {
    return this.#registry(resource).update(object);
  }

  updateStatus<R extends ResourceName>(resource: R, object: ResourceTypes[R]): StoredResource<R> {
    return this.#registry(resource).updateStatus(object);
  }

  /** Reads, patches and writes the object, starting over if another writer got there first. */
  patch<R extends ResourceName>(
    resource: R,
    namespace: string,
    name: string,
    patch: Patch,
    subresource?: 'status' | 'scale',
  ): StoredResource<R> {
    const { patcher, registryOf } = this.#parts;
    if (!patcher) throw methodNotSupported(apiResources[resource], 'patch');
    const registry = registryOf(resource);
    for (;;) {
      const stored = registry.get(namespace, name);
      const requested = patcher(stored, patch, resource);
      const patched = subresource === 'scale' ? keepOnlyReplicas(stored, requested) : requested;
      rejectUidChange(resource, stored, patched);
      try {
        const written =
          subresource === 'status' ? registry.updateStatus(patched) : registry.update(patched);
        return written as unknown as StoredResource<R>;
      } catch (error) {
        const hasVersionPrecondition =
          patched.metadata?.resourceVersion !== stored.metadata.resourceVersion;
        if (hasVersionPrecondition || !isConflict(error)) throw error;
      }
    }
  }

  delete(resource: ResourceName, namespace: string, name: string, options?: DeleteOptions): void {
    this.#registry(resource).delete(namespace, name, options);
  }

  /**
   * Writes the node name, then the PodScheduled condition. The real server does both in one write.
   * Upstream: kubernetes pkg/registry/core/pod/storage/storage.go, setPodNodeAndMetadata.
   */
  bind(namespace: string, pod: string, node: string): void {
    const pods = this.#registry('pods');
    const stored = pods.get(namespace, pod);
    const { deletionTimestamp } = stored.metadata;
    const { nodeName } = stored.spec ?? {};
    const bindingConflict = (reason: string) =>
      conflict({ group: '', resource: 'pods/binding' }, pod, reason);
    if (deletionTimestamp)
      throw bindingConflict(`pod ${pod} is being deleted, cannot be assigned to a host`);
    if (nodeName)
      throw bindingConflict(`pod ${pod} is already assigned to node ${JSON.stringify(nodeName)}`);
    const spec = { containers: [], ...stored.spec, nodeName: node };
    pods.updateStatus(this.#withScheduledCondition(pods.update({ ...stored, spec })));
  }

  #withScheduledCondition(pod: Stored<Pod>): Pod {
    const others = (pod.status?.conditions ?? []).filter(({ type }) => type !== 'PodScheduled');
    const lastTransitionTime = formatTime(this.#parts.clock.now());
    const condition = { type: 'PodScheduled', status: 'True', lastTransitionTime };
    return { ...pod, status: { ...pod.status, conditions: [...others, condition] } };
  }

  /** Each registry serves one resource, so its objects always have that resource's type. */
  #registry<R extends ResourceName>(resource: R): ResourceRegistry<ResourceTypes[R]> {
    const registry: unknown = this.#parts.registryOf(resource);
    return registry as ResourceRegistry<ResourceTypes[R]>;
  }
}

/** An object with a replica count. */
interface Scalable extends Unstructured {
  readonly spec?: { readonly replicas?: number };
}

/** Returns the stored object with the patch's replica count, dropping the patch's other changes. */
function keepOnlyReplicas(stored: Stored<Scalable>, patched: Scalable): Unstructured {
  const { uid, resourceVersion } = patched.metadata ?? {};
  const metadata = { ...stored.metadata, uid, resourceVersion } as Stored['metadata'];
  const replicas = patched.spec?.replicas;
  return { ...stored, metadata, spec: { ...stored.spec, replicas } } as Unstructured;
}

/** A patch that includes a uid applies only to that object, not to a later one with the same name. */
function rejectUidChange(
  resource: ResourceName,
  { metadata }: Stored,
  patched: Unstructured,
): void {
  const { uid } = patched.metadata ?? {};
  if (uid === metadata.uid) return;
  const detail = 'field is immutable';
  // Custom resources aren't in `apiResources`.
  const type = apiResources[resource] ?? { group: '', kind: resource };
  throw invalid(type, metadata.name, [
    { type: 'FieldValueInvalid', field: 'metadata.uid', badValue: uid, detail },
  ]);
}

function isConflict(error: unknown): boolean {
  return error instanceof ApiError && error.reason === 'Conflict';
}
