import type { ApiResource, ResourceRegistry, Unstructured, Watch } from 'course/kit';
import type { CustomResources } from '../catalog/catalog.ts';
import type { ServedResource } from '../catalog/served-resource.ts';
import { compareVersions } from './compare-versions.ts';
import type { StoredCrd } from './crd.ts';
import { getStorageResource, listServedResources } from './served-resources.ts';

/** An always up-to-date view of the custom resources, backed by a watch on the CRDs. */
export class CrdCache implements CustomResources {
  readonly #registry: ResourceRegistry;
  readonly #crdsByName = new Map<string, StoredCrd>();
  #watch: Watch<Unstructured> | undefined;
  #served: readonly ServedResource[] = [];

  /** `registry` is the registry of CustomResourceDefinitions. */
  constructor(registry: ResourceRegistry) {
    this.#registry = registry;
  }

  /**
   * Returns every served version of every custom resource, in the same order as the real
   * apiserver's discovery.
   */
  served(): readonly ServedResource[] {
    this.#sync();
    return this.#served;
  }

  /** Returns each custom resource once, in its storage version, which may not be served. */
  stored(): ApiResource[] {
    return this.definitions().map(getStorageResource);
  }

  definitions(): StoredCrd[] {
    this.#sync();
    return [...this.#crdsByName.values()];
  }

  find({ resource, group }: ApiResource): StoredCrd | undefined {
    this.#sync();
    return this.#crdsByName.get(`${resource}.${group}`);
  }

  #sync(): void {
    if (!this.#watch || this.#watch.ended()) this.#watch = this.#startWatch();
    const events = this.#watch.drain();
    if (events.length === 0) return;
    for (const { type, object } of events) {
      if (type === 'DELETED') this.#crdsByName.delete(object.metadata.name);
      else if (type === 'ADDED' || type === 'MODIFIED')
        this.#crdsByName.set(object.metadata.name, object as StoredCrd);
    }
    this.#served = [...this.#crdsByName.values()].flatMap(listServedResources).sort(compareServed);
  }

  /** Starts a new watch. Its initial events include everything missed since the last one ended. */
  #startWatch(): Watch<Unstructured> {
    this.#crdsByName.clear();
    this.#served = [];
    return this.#registry.watch('', {});
  }
}

function compareServed(a: ServedResource, b: ServedResource): number {
  if (a.group !== b.group) return a.group < b.group ? -1 : 1;
  return compareVersions(a.version, b.version) || (a.resource < b.resource ? -1 : 1);
}
