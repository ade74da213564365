import { invalid } from '../api-error.ts';
import { deepEqual } from '../equality.ts';
import type { FieldError } from '../field-error.ts';
import type { Pod, Stored, Unstructured } from '../kubernetes.ts';
import type { ResourceStrategy } from '../registry.ts';

/**
 * Runs the strategy's defaulting, admission and validation, in that order, and returns the object to store. `stored` is the
 * current object (absent for a create). If it has a `generation`, any change outside metadata and status increments it.
 * Throws ApiError 422 with all validation errors, and whatever the hooks throw.
 */
export function prepareObject(
  strategy: ResourceStrategy,
  object: Unstructured,
  stored?: Stored<Unstructured>,
): Unstructured {
  const defaulted = strategy.default?.(object) ?? object;
  const admitted = strategy.admit?.(defaulted, stored) ?? defaulted;
  const errors = [...nameErrors(admitted), ...(strategy.validate?.(admitted, stored) ?? [])];
  if (errors.length > 0) throw invalid(strategy.resource, admitted.metadata?.name ?? '', errors);
  return stored ? bumpGeneration(admitted, stored) : admitted;
}

/**
 * Returns the object for an update: what the client sent, with server-owned fields taken from the stored object.
 * Upstream: apiserver pkg/registry/rest/update.go, BeforeUpdate.
 */
export function keepServerFields(sent: Unstructured, stored: Stored<Unstructured>): Unstructured {
  const { apiVersion, kind, metadata, status } = stored;
  const { name, namespace, uid, resourceVersion, creationTimestamp, generation } = metadata;
  const { deletionTimestamp, deletionGracePeriodSeconds } = metadata;
  return {
    ...sent,
    apiVersion,
    kind,
    metadata: {
      ...sent.metadata,
      name,
      namespace,
      uid,
      resourceVersion,
      creationTimestamp,
      generation,
      deletionTimestamp,
      deletionGracePeriodSeconds,
    },
    status,
  };
}

function nameErrors({ metadata }: Unstructured): FieldError[] {
  if (metadata?.name) return [];
  const detail = 'name or generateName is required';
  return [{ type: 'FieldValueRequired', field: 'metadata.name', detail }];
}

function bumpGeneration(object: Unstructured, stored: Stored<Unstructured>): Unstructured {
  const desiredState = ({ metadata: _, status: __, ...rest }: Unstructured) => rest;
  const { generation: before } = stored.metadata;
  if (before === undefined || deepEqual(desiredState(object), desiredState(stored))) return object;
  if (isBinding(object as Pod, stored as Pod)) return object;
  const generation = before + 1;
  return { ...object, metadata: { ...object.metadata, generation } };
}

/** A binding arrives as an update that sets `nodeName`. Upstream, it doesn't count as a new generation. */
function isBinding(pod: Pod, stored: Pod): boolean {
  return stored.kind === 'Pod' && !stored.spec?.nodeName && Boolean(pod.spec?.nodeName);
}
