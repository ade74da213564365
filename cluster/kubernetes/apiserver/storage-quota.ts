import {
  type ApiError,
  type ApiResource,
  forbidden,
  type ResourceRegistry,
  type Unstructured,
} from 'course/kit';

/** An update that adds so many characters counts as small. Without small ones, nobody could scale down or delete a Pod. */
const fewCharacters = 10_000;

/** There is no room for this object. */
export function isFull(type: ApiResource, name = ''): ApiError {
  return forbidden(
    type,
    name,
    "the cluster is full and can't accept new objects. Delete objects that you don't need",
  );
}

/** A registry that takes nothing new while etcd has no room. What is there can go on, and go. */
export function keepRoom(
  registry: ResourceRegistry,
  type: ApiResource,
  hasRoom: () => boolean,
): ResourceRegistry {
  const grows = (object: Unstructured) => {
    const { namespace = '', name = '' } = object.metadata ?? {};
    return measure(object) > measure(registry.get(namespace, name)) + fewCharacters;
  };
  return {
    get: (...args) => registry.get(...args),
    list: (...args) => registry.list(...args),
    watch: (...args) => registry.watch(...args),
    create(object) {
      if (!hasRoom()) throw isFull(type, object.metadata?.name);
      return registry.create(object);
    },
    update(object) {
      if (!hasRoom() && grows(object)) throw isFull(type, object.metadata?.name);
      return registry.update(object);
    },
    updateStatus: (object) => registry.updateStatus(object),
    delete: (...args) => registry.delete(...args),
  };
}

function measure(object: object): number {
  return JSON.stringify(object).length;
}
