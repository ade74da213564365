import { compareBytes, isObject, type PodTemplateSpec } from 'course/kit';

/**
 * Returns the patch that restores a workload to this template. Clients compare it byte for byte
 * with the current template's patch, so it must match Go's output, with sorted fields and a null
 * `creationTimestamp`.
 * Upstream: kubernetes v1.32, pkg/controller/daemon/update.go, getPatch.
 */
export function restoringPatch({ metadata, ...template }: PodTemplateSpec): object {
  const withTimestamp = { creationTimestamp: null, ...metadata };
  return sortFields({
    spec: { template: { ...template, metadata: withTimestamp, $patch: 'replace' } },
  });
}

function sortFields<T>(value: T): T;
function sortFields(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortFields);
  if (!isObject(value)) return value;
  const fields = Object.entries(value).sort(([a], [b]) => compareBytes(a, b));
  return Object.fromEntries(fields.map(([name, field]) => [name, sortFields(field)]));
}
