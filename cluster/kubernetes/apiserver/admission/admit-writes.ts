import type { ApiResource, ResourceRegistry } from 'course/kit';
import type { Admission, Requester } from './admission.ts';

/**
 * For these subresources, admission runs on the object that the client sends, not on the writes it
 * triggers.
 */
const actionSubresources: readonly string[] = ['binding', 'eviction'];

/** Wraps a registry so that one user's writes go through admission, once per request. */
export function admitWrites(
  registry: ResourceRegistry,
  type: ApiResource,
  admission: Admission,
  requester: Requester,
): ResourceRegistry {
  const { subresource = '' } = requester;
  if (actionSubresources.includes(subresource)) return registry;
  return {
    get: (...args) => registry.get(...args),
    list: (...args) => registry.list(...args),
    watch: (...args) => registry.watch(...args),
    create(object) {
      const newName = object.metadata?.name ?? '';
      return admission.runAs({ ...requester, newName }, () => registry.create(object));
    },
    update: (object) => admission.runAs(requester, () => registry.update(object)),
    updateStatus: (object) => admission.runAs(requester, () => registry.updateStatus(object)),
    delete(namespace, name, options) {
      const { dryRun: _, ...deleteOptions } = options ?? {};
      const deleteRequester = {
        ...requester,
        options: { ...deleteOptions, ...(requester.dryRun && { dryRun: ['All'] }) },
      };
      admission.validateDelete(deleteRequester, type, registry.get(namespace, name));
      return registry.delete(namespace, name, options);
    },
  };
}
