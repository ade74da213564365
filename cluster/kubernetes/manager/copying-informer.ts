import type { Informer, KubernetesObject } from 'course/kit';
import { copyObject } from '#apimachinery';

/**
 * Wraps an informer so that it hands out copies, as the informers in the suites do. A learner's
 * controller that modifies a cached object can pass its suite, and would otherwise corrupt the cache
 * of every component.
 */
export function createCopyingInformer<T extends KubernetesObject>(
  informer: Informer<T>,
): Informer<T> {
  return {
    get: (...key) => copyObject(informer.get(...key)),
    list: (namespace) => copyObject(informer.list(namespace)),
    hasSynced: () => informer.hasSynced(),
    addEventHandler: (handler) =>
      informer.addEventHandler({
        onAdd: (object, isInInitialList) => handler.onAdd?.(copyObject(object), isInInitialList),
        onUpdate: (before, after) => handler.onUpdate?.(copyObject(before), copyObject(after)),
        onDelete: (object) => handler.onDelete?.(copyObject(object)),
      }),
  };
}
