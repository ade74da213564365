import type { ApiResource, ResourceRegistry } from 'course/kit';
import type { Admission, Speaker } from './admission.ts';

/** A registry through which one user writes. Plugins have no say in a status. */
export function admitWrites(
  registry: ResourceRegistry,
  type: ApiResource,
  admission: Admission,
  speaker: Speaker,
): ResourceRegistry {
  return {
    get: (...args) => registry.get(...args),
    list: (...args) => registry.list(...args),
    watch: (...args) => registry.watch(...args),
    create: (object) => admission.speakFor(speaker, () => registry.create(object)),
    update: (object) => admission.speakFor(speaker, () => registry.update(object)),
    updateStatus: (object) => registry.updateStatus(object),
    delete(namespace, name, options) {
      admission.speakFor(speaker, () =>
        admission.checkDeletion(type, registry.get(namespace, name)),
      );
      return registry.delete(namespace, name, options);
    },
  };
}
