import type { ApiResource, ResourceRegistry } from 'course/kit';
import type { Admission, Speaker } from './admission.ts';
import { statusSubresources } from './sides.ts';

/** For these subresources, plugins are asked about the object that the client sends, and not about the writes that follow. */
const deeds: readonly string[] = ['binding', 'eviction'];

/** A registry through which one user writes. Plugins are asked once for each request. */
export function admitWrites(
  registry: ResourceRegistry,
  type: ApiResource,
  admission: Admission,
  speaker: Speaker,
): ResourceRegistry {
  const { subresource = '' } = speaker;
  if (deeds.includes(subresource)) return registry;
  return {
    get: (...args) => registry.get(...args),
    list: (...args) => registry.list(...args),
    watch: (...args) => registry.watch(...args),
    create(object) {
      const newName = object.metadata?.name ?? '';
      return admission.speakFor({ ...speaker, newName }, () => registry.create(object));
    },
    update(object) {
      if (statusSubresources.includes(subresource)) return registry.update(object);
      return admission.speakFor(speaker, () => registry.update(object));
    },
    updateStatus(object) {
      const { labels, annotations } = object.metadata ?? {};
      const notes = { labels, annotations } as NonNullable<Speaker['notes']>;
      return admission.speakFor({ ...speaker, notes }, () => registry.updateStatus(object));
    },
    delete(namespace, name, options) {
      const { dryRun: _, ...others } = options ?? {};
      const asking = {
        ...speaker,
        options: { ...others, ...(speaker.dryRun && { dryRun: ['All'] }) },
      };
      admission.checkDeletion(asking, type, registry.get(namespace, name));
      return registry.delete(namespace, name, options);
    },
  };
}
