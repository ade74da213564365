import { isObject, type Unstructured } from 'course/kit';
import { findTemplate } from './find-template.ts';

/** The fields of a Pod's spec whose feature gates are off in 1.32. */
const disabled = [
  'hostUsers',
  'resourceClaims',
  'resources',
  'securityContext.seLinuxChangePolicy',
  'securityContext.supplementalGroupsPolicy',
  ...['containers', 'initContainers', 'ephemeralContainers'].flatMap((list) =>
    ['resizePolicy', 'resources.claims', 'securityContext.procMount'].map((path) => `${list}.${path}`),
  ),
];

/**
 * A Pod, or an object that makes Pods, without the fields of features that are off. What the stored object has stays.
 * Settled by kubernetes pkg/api/pod/util.go, dropDisabledFields.
 */
export function dropDisabledFields(resource: string, object: Unstructured, old?: Unstructured): Unstructured {
  const found = findTemplate(resource, object);
  if (!found) return object;
  return disabled
    .map((path) => `${found.prefix}spec.${path}`.split('.'))
    .filter((path) => has(object, path) && !has(old, path))
    .reduce((left, path) => drop(left, path) as Unstructured, object);
}

function has(value: unknown, path: readonly string[]): boolean {
  if (path.length === 0) return value !== undefined;
  if (Array.isArray(value)) return value.some((each) => has(each, path));
  return isObject(value) && has(value[path[0]!], path.slice(1));
}

function drop(value: unknown, path: readonly string[]): unknown {
  if (Array.isArray(value)) return value.map((each) => drop(each, path));
  if (!isObject(value) || !has(value, path)) return value;
  const { [path[0]!]: inner, ...others } = value;
  return path.length === 1 ? others : { ...value, [path[0]!]: drop(inner, path.slice(1)) };
}
