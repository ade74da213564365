import type { ApiResource, ResourceRegistry, Unstructured, Watch } from 'course/kit';
import type { CustomResources } from '../catalog/catalog.ts';
import type { ServedResource } from '../catalog/served-resource.ts';
import { compareVersions } from './compare-versions.ts';
import type { StoredDefinition } from './definition.ts';
import { findStoredType, serveDefinition } from './serve-definition.ts';

/** What people have defined, as it is at this moment. */
export class DefinedResources implements CustomResources {
  readonly #registry: ResourceRegistry;
  readonly #known = new Map<string, StoredDefinition>();
  #watch: Watch<Unstructured> | undefined;
  #served: readonly ServedResource[] = [];

  /** `registry` is that of the definitions. */
  constructor(registry: ResourceRegistry) {
    this.#registry = registry;
  }

  /** Each version of each resource that clients can use, in the order of the real discovery. */
  served(): readonly ServedResource[] {
    this.#catchUp();
    return this.#served;
  }

  /** Each resource once, in the version in which its objects are stored. Clients may not know this version. */
  stored(): ApiResource[] {
    return this.definitions().map(findStoredType);
  }

  definitions(): StoredDefinition[] {
    this.#catchUp();
    return [...this.#known.values()];
  }

  find({ resource, group }: ApiResource): StoredDefinition | undefined {
    this.#catchUp();
    return this.#known.get(`${resource}.${group}`);
  }

  #catchUp(): void {
    if (!this.#watch || this.#watch.ended()) this.#watch = this.#begin();
    const events = this.#watch.drain();
    if (events.length === 0) return;
    for (const { type, object } of events)
      if (type === 'DELETED') this.#known.delete(object.metadata.name);
      else if (type === 'ADDED' || type === 'MODIFIED')
        this.#known.set(object.metadata.name, object as StoredDefinition);
    this.#served = [...this.#known.values()].flatMap(serveDefinition).sort(compareServed);
  }

  /** What was missed while nobody watched is in the first events. */
  #begin(): Watch<Unstructured> {
    this.#known.clear();
    this.#served = [];
    return this.#registry.watch('', {});
  }
}

function compareServed(a: ServedResource, b: ServedResource): number {
  if (a.group !== b.group) return a.group < b.group ? -1 : 1;
  return compareVersions(a.version, b.version) || (a.resource < b.resource ? -1 : 1);
}
