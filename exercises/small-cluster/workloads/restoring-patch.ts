import { compareBytes, isObject, type PodTemplateSpec } from 'course/kit';

/**
 * The patch that gives a workload this template again. Clients compare it byte by byte with that of the present template, so it is
 * written as Go writes it: its fields are sorted, and a template has a time that says nothing.
 * Upstream: kubernetes v1.32, pkg/controller/daemon/update.go, getPatch.
 */
export function restoringPatch({ metadata, ...template }: PodTemplateSpec): object {
  const dated = { creationTimestamp: null, ...metadata };
  return sortFields({ spec: { template: { ...template, metadata: dated, $patch: 'replace' } } });
}

function sortFields<T>(value: T): T;
function sortFields(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortFields);
  if (!isObject(value)) return value;
  const fields = Object.entries(value).sort(([a], [b]) => compareBytes(a, b));
  return Object.fromEntries(fields.map(([name, field]) => [name, sortFields(field)]));
}
