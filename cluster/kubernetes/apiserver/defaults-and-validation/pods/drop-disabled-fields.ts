import { isObject, type Unstructured } from 'course/kit';
import { findTemplate } from './find-template.ts';

/** What is left of a field's value. */
type Rest = (value: unknown) => unknown;

const nothing: Rest = () => undefined;

/** The fields of a Pod's spec whose feature gates are off in 1.32. */
const disabled: readonly (readonly [path: string, rest: Rest])[] = [
  ['hostUsers', nothing],
  ['resourceClaims', nothing],
  ['resources', nothing],
  ['securityContext.seLinuxChangePolicy', nothing],
  ['securityContext.supplementalGroupsPolicy', nothing],
  ['containers.restartPolicy', nothing],
  ['initContainers.restartPolicy', (policy) => (policy === 'Always' ? policy : undefined)],
  ...['containers', 'initContainers', 'ephemeralContainers'].flatMap((list): typeof disabled => [
    [`${list}.resizePolicy`, nothing],
    [`${list}.resources.claims`, nothing],
    [`${list}.securityContext.procMount`, () => 'Default'],
  ]),
];

/**
 * A Pod, or an object that makes Pods, without the fields of features that are off. What the stored object has stays.
 * Upstream: kubernetes pkg/api/pod/util.go, dropDisabledFields.
 */
export function dropDisabledFields(
  resource: string,
  object: Unstructured,
  old?: Unstructured,
): Unstructured {
  const found = findTemplate(resource, object);
  if (!found) return object;
  return disabled.reduce((left, [place, rest]) => {
    const path = `${found.prefix}spec.${place}`.split('.');
    return has(old, path) ? left : (drop(left, path, rest) as Unstructured);
  }, object);
}

function has(value: unknown, path: readonly string[]): boolean {
  if (path.length === 0) return value !== undefined;
  if (Array.isArray(value)) return value.some((each) => has(each, path));
  return isObject(value) && has(value[path[0]!], path.slice(1));
}

function drop(value: unknown, path: readonly string[], rest: Rest): unknown {
  if (!has(value, path)) return value;
  if (path.length === 0) return rest(value);
  if (Array.isArray(value)) return value.map((each) => drop(each, path, rest));
  const { [path[0]!]: inner, ...others } = value as Unstructured;
  const left = drop(inner, path.slice(1), rest);
  return left === undefined ? others : { ...(value as Unstructured), [path[0]!]: left };
}
