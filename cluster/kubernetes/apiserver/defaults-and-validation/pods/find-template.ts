import type { PodTemplateSpec, Unstructured } from 'course/kit';
import { findPodSpec } from '../../../objects/find-pod-spec.ts';

/**
 * Returns the metadata and spec of a Pod, or of an object's Pod template. `prefix` is their field
 * path, such as `spec.template.`, or '' for a Pod.
 */
export function findTemplate(
  resource: string,
  object: Unstructured,
): { readonly prefix: string; readonly template: PodTemplateSpec } | undefined {
  const path = resource === 'podtemplates' ? 'template.spec' : findPodSpec(resource, object)?.path;
  if (!path) return undefined;
  const template = path
    .split('.')
    .slice(0, -1)
    .reduce((parent, name) => (parent[name] ?? {}) as Unstructured, object);
  return { prefix: path.slice(0, -'spec'.length), template };
}
