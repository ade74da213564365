import { type KubernetesObject, keyOf, type ResourceName, type Stored } from 'course/kit';

/**
 * The objects that caches hold. Each program of a cluster has caches of its own, but they all run here, so an object needs room
 * only once. Whoever reads a cache copies an object before changing it.
 */
export class KnownObjects {
  readonly #all = new Map<ResourceName, Map<string, Stored<KubernetesObject>>>();

  /** These are all objects of a resource. Gives them as others know them. */
  shareAll<T extends KubernetesObject>(resource: ResourceName, list: readonly Stored<T>[]) {
    const before = this.#of(resource);
    const shared = list.map((object) => choose(before.get(keyOf(object)), object));
    this.#all.set(resource, new Map(shared.map((object) => [keyOf(object), object])));
    return shared;
  }

  /** An object has changed. Gives it as others know it. */
  share<T extends KubernetesObject>(resource: ResourceName, object: Stored<T>): Stored<T> {
    const known = this.#of(resource);
    const shared = choose(known.get(keyOf(object)), object);
    known.set(keyOf(object), shared);
    return shared;
  }

  /** An object is gone. */
  forget(resource: ResourceName, object: KubernetesObject): void {
    this.#of(resource).delete(keyOf(object));
  }

  #of(resource: ResourceName): Map<string, Stored<KubernetesObject>> {
    const known = this.#all.get(resource) ?? new Map();
    this.#all.set(resource, known);
    return known;
  }
}

/** The same version of the same object. */
function choose<T extends KubernetesObject>(
  known: Stored<KubernetesObject> | undefined,
  object: Stored<T>,
): Stored<T> {
  const { uid, resourceVersion } = object.metadata;
  const isSame = known?.metadata.uid === uid && known?.metadata.resourceVersion === resourceVersion;
  return isSame ? (known as Stored<T>) : object;
}
