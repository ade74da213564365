import { type ApiResource, deepEqual, type ResourceRegistry, type Unstructured } from 'course/kit';
import { unlessRefused } from '../../../unless-refused.ts';
import { isBuiltInType } from '../../catalog/built-in.ts';
import type { CustomResources } from '../../catalog/catalog.ts';
import type { StoredCrd } from '../crd.ts';
import { getStorageResource } from '../served-resources.ts';
import { setCondition } from './conditions.ts';

/** Holds a deleted definition until its objects are gone. */
export const cleanup = 'customresourcecleanup.apiextensions.k8s.io';

/** What a CrdController works with. */
export interface CrdControllerParts {
  readonly defined: CustomResources;
  /** That of the definitions. */
  readonly registry: ResourceRegistry;
  readonly registryOf: (type: ApiResource) => ResourceRegistry;
  readonly now: () => number;
}

/**
 * Deletes the objects of a definition that is being deleted, and then lets it go. When names become free, a definition that waits
 * for them gets them. Upstream: apiextensions-apiserver pkg/controller/finalizer and pkg/controller/status.
 */
export class CrdController {
  readonly #parts: CrdControllerParts;

  constructor(parts: CrdControllerParts) {
    this.#parts = parts;
  }

  turn(): void {
    // If somebody else is faster, the next turn sees it.
    for (const definition of this.#parts.defined.definitions())
      unlessRefused(() => this.#look(definition));
  }

  #look(definition: StoredCrd): void {
    const { metadata, spec, status } = definition;
    if (metadata.deletionTimestamp) this.#end(definition);
    // The registry judges the names whenever it writes.
    else if (!deepEqual(spec.names, status?.acceptedNames))
      this.#parts.registry.updateStatus(definition);
  }

  #end(definition: StoredCrd): void {
    const { metadata, status } = definition;
    const { finalizers = [] } = metadata;
    if (!finalizers.includes(cleanup)) return;
    const { registry, now } = this.#parts;
    if (this.#isEmpty(getStorageResource(definition))) {
      const others = finalizers.filter((each) => each !== cleanup);
      registry.update({ ...definition, metadata: { ...metadata, finalizers: others } });
    } else {
      const conditions = setCondition(status?.conditions ?? [], isGoing, now());
      registry.updateStatus({ ...definition, status: { ...status, conditions } } as Unstructured);
    }
  }

  /** Deletes all objects. Some can stay for a while. */
  #isEmpty(type: ApiResource): boolean {
    if (isBuiltInType(type)) return true;
    const registry = this.#parts.registryOf(type);
    for (const { metadata } of registry.list().items)
      if (!metadata.deletionTimestamp) registry.delete(metadata.namespace ?? '', metadata.name);
    return registry.list('', { limit: 1 }).items.length === 0;
  }
}

const isGoing = {
  type: 'Terminating',
  status: 'True',
  reason: 'InstanceDeletionInProgress',
  message: 'CustomResource deletion is in progress',
} as const;
