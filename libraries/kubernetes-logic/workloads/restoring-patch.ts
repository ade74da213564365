import { compareBytes, isObject, type PodTemplateSpec } from 'course/kit';

/**
 * Returns the patch that restores a workload to this template. Clients compare it byte for byte
 * with the current template's patch, so it must match Go's output, with sorted fields.
 * Upstream: kubernetes v1.34, pkg/controller/daemon/update.go, getPatch.
 */
export function restoringPatch(template: PodTemplateSpec): object {
  return sortFields({
    spec: { template: { metadata: {}, ...template, $patch: 'replace' } },
  });
}

function sortFields<T>(value: T): T;
function sortFields(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortFields);
  if (!isObject(value)) return value;
  const fields = Object.entries(value).sort(([a], [b]) => compareBytes(a, b));
  return Object.fromEntries(fields.map(([name, field]) => [name, sortFields(field)]));
}
