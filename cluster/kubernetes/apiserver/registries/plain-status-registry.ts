import type { ResourceRegistry, ResourceStrategy, Unstructured } from 'course/kit';

/**
 * Creates the registry of a custom resource, whose `status` is a field like any other while
 * `isPlain` returns true. A learner's registry drops the status on a create or an update, so the
 * strategy's first hook puts it back.
 */
export function createPlainStatusRegistry(
  strategy: ResourceStrategy,
  createRegistry: (strategy: ResourceStrategy) => ResourceRegistry,
  isPlain: () => boolean,
): ResourceRegistry {
  let sent: Unstructured | undefined;
  const registry = createRegistry({
    ...strategy,
    default(object) {
      const whole = sent ? { ...object, status: sent.status } : object;
      return strategy.default?.(whole) ?? whole;
    },
  });
  const write = (verb: 'create' | 'update', object: Unstructured) => {
    sent = isPlain() ? object : undefined;
    try {
      return registry[verb](object);
    } finally {
      sent = undefined;
    }
  };
  return {
    get: (...args) => registry.get(...args),
    list: (...args) => registry.list(...args),
    watch: (...args) => registry.watch(...args),
    create: (object) => write('create', object),
    update: (object) => write('update', object),
    updateStatus: (object) => registry.updateStatus(object),
    delete: (...args) => registry.delete(...args),
  };
}
