import {
  type ApiError,
  type ApiResource,
  forbidden,
  type ResourceRegistry,
  type Unstructured,
} from 'course/kit';

/**
 * How much an update may grow an object while etcd is full. Without this allowance, users couldn't
 * scale down or delete Pods.
 */
const maxGrowthChars = 10_000;

/** Returns the 403 error for an object that doesn't fit because etcd is full. */
export function quotaExceededError(type: ApiResource, name = ''): ApiError {
  return forbidden(
    type,
    name,
    "the cluster is full and can't accept new objects. Delete objects that you don't need",
  );
}

/**
 * Wraps a registry so that it rejects new objects and large updates while etcd is full. Small
 * updates and deletions still work.
 */
export function enforceStorageQuota(
  registry: ResourceRegistry,
  type: ApiResource,
  hasSpace: () => boolean,
): ResourceRegistry {
  const growsTooMuch = (object: Unstructured) => {
    const { namespace = '', name = '' } = object.metadata ?? {};
    return jsonLength(object) > jsonLength(registry.get(namespace, name)) + maxGrowthChars;
  };
  return {
    get: (...args) => registry.get(...args),
    list: (...args) => registry.list(...args),
    watch: (...args) => registry.watch(...args),
    create(object) {
      if (!hasSpace()) throw quotaExceededError(type, object.metadata?.name);
      return registry.create(object);
    },
    update(object) {
      if (!hasSpace() && growsTooMuch(object))
        throw quotaExceededError(type, object.metadata?.name);
      return registry.update(object);
    },
    updateStatus: (object) => registry.updateStatus(object),
    delete: (...args) => registry.delete(...args),
  };
}

function jsonLength(object: object): number {
  return JSON.stringify(object).length;
}
