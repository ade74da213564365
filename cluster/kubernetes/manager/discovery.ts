import type { ApiResource, Informer, ResourceName } from 'course/kit';
import { customResourceName } from '../apiserver/catalog/resource-names.ts';
import type { Caches } from './caches.ts';

/** A custom resource, under the name that a Client uses for it, such as `widgets.example.com`. */
export type DiscoveredResource = ApiResource<ResourceName>;

/** Receives a newly discovered resource and its informer, which may not have synced yet. */
export type ResourceListener = (type: DiscoveredResource, informer: Informer) => void;

/** Discovers custom resources for the controllers that handle objects of every kind. */
export class Discovery {
  readonly #find: () => readonly ApiResource[];
  readonly #caches: Caches;
  readonly #seen = new Set<string>();
  readonly #listeners: ResourceListener[] = [];

  /** `find` returns the custom resources that currently exist. */
  constructor(find: () => readonly ApiResource[], caches: Caches) {
    this.#find = find;
    this.#caches = caches;
  }

  list(): DiscoveredResource[] {
    return this.#find().map((type) => ({ ...type, resource: customResourceName(type) }));
  }

  /**
   * Registers a listener that's called once for each resource discovered from now on, and again if
   * a resource is redefined with a different kind or scope.
   */
  onResource(listener: ResourceListener): void {
    this.#listeners.push(listener);
  }

  /** Notifies the listeners of new resources. */
  poll(): void {
    for (const type of this.list()) {
      const id = [type.resource, type.kind, type.namespaced].join();
      if (this.#seen.has(id)) continue;
      this.#seen.add(id);
      const informer = this.#caches.of(type.resource) as unknown as Informer;
      for (const listener of this.#listeners) listener(type, informer);
    }
  }
}
