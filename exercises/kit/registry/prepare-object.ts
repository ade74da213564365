import { invalid } from '../api-error.ts';
import { deepEqual } from '../equality.ts';
import type { FieldError } from '../field-error.ts';
import type { Stored, Unstructured } from '../kubernetes.ts';
import type { ResourceStrategy } from '../registry.ts';

/**
 * Prepares an object for storage by running the strategy's defaulting, admission and validation, in
 * that order. `stored` is the current object, and is absent for a create. `generation` is
 * incremented if anything other than metadata and status differs from `stored`, unless `stored` has
 * no generation. Throws ApiError 422 with all validation errors, as well as anything that the hooks
 * throw.
 */
export function prepareObject(
  strategy: ResourceStrategy,
  object: Unstructured,
  stored?: Stored<Unstructured>,
): Unstructured {
  const complete = strategy.default?.(object) ?? object;
  const admitted = strategy.admit?.(complete, stored) ?? complete;
  const errors = [...nameErrors(admitted), ...(strategy.validate?.(admitted, stored) ?? [])];
  if (errors.length > 0) throw invalid(strategy.resource, admitted.metadata?.name ?? '', errors);
  return stored ? countGeneration(admitted, stored) : admitted;
}

/**
 * Returns the object for an update: what the client sent, with server-owned fields taken from the
 * stored object.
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

function countGeneration(object: Unstructured, stored: Stored<Unstructured>): Unstructured {
  const wanted = ({ metadata: _, status: __, ...rest }: Unstructured) => rest;
  const { generation: before } = stored.metadata;
  if (before === undefined || deepEqual(wanted(object), wanted(stored))) return object;
  const generation = before + 1;
  return { ...object, metadata: { ...object.metadata, generation } };
}
