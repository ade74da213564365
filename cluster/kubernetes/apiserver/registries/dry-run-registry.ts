import type { ResourceRegistry, Stored, Unstructured } from 'course/kit';

/**
 * Wraps a registry that runs on a `DryRunStore`, so that created objects have no resourceVersion.
 */
export function createDryRunRegistry(registry: ResourceRegistry): ResourceRegistry {
  return {
    get: (...args) => registry.get(...args),
    list: (...args) => registry.list(...args),
    watch: (...args) => registry.watch(...args),
    create(object) {
      const { metadata, ...created } = registry.create(object);
      const { resourceVersion: _, ...others } = metadata;
      return { ...created, metadata: others } as Stored<Unstructured>;
    },
    update: (object) => registry.update(object),
    updateStatus: (object) => registry.updateStatus(object),
    delete: (...args) => registry.delete(...args),
  };
}
