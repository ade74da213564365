import type { PodTemplateSpec, Unstructured } from 'course/kit';
import { findPodSpec } from '../../../objects/find-pod-spec.ts';

/** The metadata and spec of a Pod, or of the Pods that an object describes. `prefix` is their place: `spec.template.`, or empty. */
export function findTemplate(
  resource: string,
  object: Unstructured,
): { readonly prefix: string; readonly template: PodTemplateSpec } | undefined {
  const path = resource === 'podtemplates' ? 'template.spec' : findPodSpec(resource, object)?.path;
  if (!path) return undefined;
  const template = path
    .split('.')
    .slice(0, -1)
    .reduce((above, name) => (above[name] ?? {}) as Unstructured, object);
  return { prefix: path.slice(0, -'spec'.length), template };
}
