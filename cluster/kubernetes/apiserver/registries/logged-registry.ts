import type { ApiResource, ResourceRegistry, Unstructured } from 'course/kit';
import type { WriteLog, WriteVerb } from '#small-cluster';
import { nameForClient } from '../catalog/resource-names.ts';

/** A registry whose writes are noted under somebody's name. */
export function logRegistry(
  registry: ResourceRegistry,
  type: ApiResource,
  by: string,
  log: WriteLog,
): ResourceRegistry {
  const resource = nameForClient(type);
  const follow = <T>(verb: WriteVerb, object: Unstructured, carryOut: () => T) => {
    const name = object.metadata?.name;
    const namespace = type.namespaced ? object.metadata?.namespace : '';
    return log.record(by, { verb, resource, namespace, name, body: object }, carryOut);
  };
  return {
    get: (...args) => registry.get(...args),
    list: (...args) => registry.list(...args),
    watch: (...args) => registry.watch(...args),
    create: (object) => follow('create', object, () => registry.create(object)),
    update: (object) => follow('update', object, () => registry.update(object)),
    updateStatus: (object) => follow('updateStatus', object, () => registry.updateStatus(object)),
    delete: (namespace, name, options) =>
      follow('delete', { metadata: { namespace, name } }, () =>
        registry.delete(namespace, name, options),
      ),
  };
}
