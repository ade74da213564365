import {
  type ApiResource,
  type Clock,
  isReleased,
  markDeleted,
  type ResourceRegistry,
  type Stored,
  type Unstructured,
} from 'course/kit';
import { chooseFinalizers } from '#kubernetes-logic';

/**
 * Wraps a registry that runs on a `DryRunStore`, so that created objects have no resourceVersion,
 * and deleted ones have the finalizer of their propagation policy.
 */
export function createDryRunRegistry(
  registry: ResourceRegistry,
  resource: ApiResource,
  clock: Clock,
): ResourceRegistry {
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
    delete(namespace, name, options = {}) {
      // The registry adds that finalizer in a write of its own, which the store has discarded.
      const remaining = registry.delete(namespace, name, options);
      if (!options.propagationPolicy) return remaining;
      const request = { gracePeriodSeconds: 0, now: clock.now() };
      const marked = remaining ?? markDeleted({ resource }, registry.get(namespace, name), request);
      const finalizers = chooseFinalizers(
        marked.metadata?.finalizers ?? [],
        options.propagationPolicy,
      );
      const object = { ...marked, metadata: { ...marked.metadata, finalizers } };
      return isReleased(object) ? undefined : (object as Stored<Unstructured>);
    },
  };
}
