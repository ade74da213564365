import { isObject, type Unstructured } from 'course/kit';
import { findTemplate } from './find-template.ts';

/** Returns the value to keep for a disabled field, or undefined to remove it. */
type Replacer = (value: unknown) => unknown;

const remove: Replacer = () => undefined;

/** The Pod spec fields whose feature gates are off in 1.34. */
const disabledFields: readonly (readonly [path: string, rest: Replacer])[] = [
  ['hostnameOverride', remove],
  ['volumes.projected.sources.podCertificate', remove],
  ['containers.restartPolicy', remove],
  ['initContainers.restartPolicy', (policy) => (policy === 'Always' ? policy : undefined)],
  ...['containers', 'initContainers', 'ephemeralContainers'].flatMap(
    (list): typeof disabledFields => [
      [`${list}.restartPolicyRules`, remove],
      [`${list}.lifecycle.stopSignal`, remove],
      [`${list}.env.valueFrom.fileKeyRef`, remove],
    ],
  ),
];

/**
 * Removes the fields of disabled features from a Pod or a workload's Pod template, unless the
 * stored object already uses them.
 * Upstream: kubernetes pkg/api/pod/util.go, dropDisabledFields.
 */
export function dropDisabledFields(
  resource: string,
  object: Unstructured,
  old?: Unstructured,
): Unstructured {
  const podTemplate = findTemplate(resource, object);
  if (!podTemplate) return object;
  return disabledFields.reduce((result, [specPath, replace]) => {
    const path = `${podTemplate.prefix}spec.${specPath}`.split('.');
    return hasPath(old, path) ? result : (replaceAt(result, path, replace) as Unstructured);
  }, object);
}

function hasPath(value: unknown, path: readonly string[]): boolean {
  if (path.length === 0) return value !== undefined;
  if (Array.isArray(value)) return value.some((each) => hasPath(each, path));
  return isObject(value) && hasPath(value[path[0]!], path.slice(1));
}

function replaceAt(value: unknown, path: readonly string[], replace: Replacer): unknown {
  if (!hasPath(value, path)) return value;
  if (path.length === 0) return replace(value);
  if (Array.isArray(value)) return value.map((each) => replaceAt(each, path, replace));
  const { [path[0]!]: child, ...otherFields } = value as Unstructured;
  const newValue = replaceAt(child, path.slice(1), replace);
  return newValue === undefined
    ? otherFields
    : { ...(value as Unstructured), [path[0]!]: newValue };
}
