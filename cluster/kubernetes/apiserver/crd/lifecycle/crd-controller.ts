import { type ApiResource, deepEqual, type ResourceRegistry, type Unstructured } from 'course/kit';
import { ignoreApiError } from '../../../ignore-api-error.ts';
import { isBuiltInType } from '../../catalog/built-in.ts';
import type { CustomResources } from '../../catalog/catalog.ts';
import type { StoredCrd } from '../crd.ts';
import { getStorageResource } from '../served-resources.ts';
import { setCondition } from './conditions.ts';

/** The finalizer that keeps a deleted CRD around until its objects are gone. */
export const cleanupFinalizer = 'customresourcecleanup.apiextensions.k8s.io';

export interface CrdControllerOptions {
  readonly customResources: CustomResources;
  /** The registry of CustomResourceDefinitions. */
  readonly registry: ResourceRegistry;
  readonly registryOf: (type: ApiResource) => ResourceRegistry;
  readonly now: () => number;
}

/**
 * Deletes the objects of a terminating CRD and then removes its finalizer. Also lets a CRD with a
 * name conflict claim its names once they're free.
 * Upstream: apiextensions-apiserver pkg/controller/finalizer and pkg/controller/status.
 */
export class CrdController {
  readonly #options: CrdControllerOptions;

  constructor(options: CrdControllerOptions) {
    this.#options = options;
  }

  turn(): void {
    // If a concurrent write wins, the next `turn` retries.
    for (const definition of this.#options.customResources.definitions())
      ignoreApiError(() => this.#sync(definition));
  }

  #sync(definition: StoredCrd): void {
    const { metadata, spec, status } = definition;
    if (metadata.deletionTimestamp) this.#finalize(definition);
    // Writing the status makes the registry check the names again.
    else if (!deepEqual(spec.names, status?.acceptedNames))
      this.#options.registry.updateStatus(definition);
  }

  #finalize(definition: StoredCrd): void {
    const { metadata, status } = definition;
    const { finalizers = [] } = metadata;
    if (!finalizers.includes(cleanupFinalizer)) return;
    const { registry, now } = this.#options;
    if (this.#deleteInstances(getStorageResource(definition))) {
      const remaining = finalizers.filter((each) => each !== cleanupFinalizer);
      registry.update({ ...definition, metadata: { ...metadata, finalizers: remaining } });
    } else {
      const conditions = setCondition(status?.conditions ?? [], terminatingCondition, now());
      registry.updateStatus({ ...definition, status: { ...status, conditions } } as Unstructured);
    }
  }

  /**
   * Deletes all objects of a resource and returns true if none remain. Finalizers can delay some.
   */
  #deleteInstances(type: ApiResource): boolean {
    if (isBuiltInType(type)) return true;
    const registry = this.#options.registryOf(type);
    for (const { metadata } of registry.list().items) {
      if (!metadata.deletionTimestamp) registry.delete(metadata.namespace ?? '', metadata.name);
    }
    return registry.list('', { limit: 1 }).items.length === 0;
  }
}

const terminatingCondition = {
  type: 'Terminating',
  status: 'True',
  reason: 'InstanceDeletionInProgress',
  message: 'CustomResource deletion is in progress',
} as const;
