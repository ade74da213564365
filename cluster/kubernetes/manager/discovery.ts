import type { ApiResource, Informer, ResourceName } from 'course/kit';
import { nameDefined } from '../apiserver/catalog/resource-names.ts';
import type { Caches } from './caches.ts';

/** A resource that people have defined. For a Client its name is `widgets.example.com`. */
export type DefinedResource = ApiResource<ResourceName>;

/** Hears of a resource, and gets its cache, which may still be empty. */
export type TakeResource = (type: DefinedResource, informer: Informer) => void;

/** What controllers know of the resources that people have defined: those that deal with objects of every kind need it. */
export class Discovery {
  readonly #find: () => readonly ApiResource[];
  readonly #caches: Caches;
  readonly #known = new Set<string>();
  readonly #takers: TakeResource[] = [];

  /** `find` gives those that there are. */
  constructor(find: () => readonly ApiResource[], caches: Caches) {
    this.#find = find;
    this.#caches = caches;
  }

  /** Those that there are now. */
  list(): DefinedResource[] {
    return this.#find().map((type) => ({ ...type, resource: nameDefined(type) }));
  }

  /** From now on `take` hears of each resource once, and again if it is defined anew in another way. */
  onResource(take: TakeResource): void {
    this.#takers.push(take);
  }

  /** Tells of what is new. */
  poll(): void {
    for (const type of this.list()) {
      const id = [type.resource, type.kind, type.namespaced].join();
      if (this.#known.has(id)) continue;
      this.#known.add(id);
      const informer = this.#caches.of(type.resource) as unknown as Informer;
      for (const take of this.#takers) take(type, informer);
    }
  }
}
