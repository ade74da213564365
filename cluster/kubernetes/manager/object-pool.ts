import { type KubernetesObject, keyOf, type ResourceName, type Stored } from 'course/kit';

/**
 * Deduplicates cached objects. Every component has its own caches, but they all run in this
 * process, so each object only needs to be in memory once. Readers must copy an object before
 * changing it.
 */
export class ObjectPool {
  readonly #byResource = new Map<ResourceName, Map<string, Stored<KubernetesObject>>>();

  /** Replaces all pooled objects of a resource and returns the shared instances. */
  shareAll<T extends KubernetesObject>(resource: ResourceName, list: readonly Stored<T>[]) {
    const previous = this.#getPool(resource);
    const shared = list.map((object) => reuseIfSame(previous.get(keyOf(object)), object));
    this.#byResource.set(resource, new Map(shared.map((object) => [keyOf(object), object])));
    return shared;
  }

  /** Adds or updates an object and returns the shared instance. */
  share<T extends KubernetesObject>(resource: ResourceName, object: Stored<T>): Stored<T> {
    const pooled = this.#getPool(resource);
    const shared = reuseIfSame(pooled.get(keyOf(object)), object);
    pooled.set(keyOf(object), shared);
    return shared;
  }

  forget(resource: ResourceName, object: KubernetesObject): void {
    this.#getPool(resource).delete(keyOf(object));
  }

  #getPool(resource: ResourceName): Map<string, Stored<KubernetesObject>> {
    const pooled = this.#byResource.get(resource) ?? new Map();
    this.#byResource.set(resource, pooled);
    return pooled;
  }
}

/** Returns the pooled instance if it's the same version of the same object. */
function reuseIfSame<T extends KubernetesObject>(
  pooled: Stored<KubernetesObject> | undefined,
  object: Stored<T>,
): Stored<T> {
  const { uid, resourceVersion } = object.metadata;
  const isSame =
    pooled?.metadata.uid === uid && pooled?.metadata.resourceVersion === resourceVersion;
  return isSame ? (pooled as Stored<T>) : object;
}
