import { deepEqual, invalid, type Stored, type Unstructured } from 'course/kit';
import { getWriteRules } from '../../apiserver/catalog/write-rules.ts';
import { readPath, writePath } from '../../apiserver/crd/scale-paths.ts';
import { validateStatusUpdate } from '../../apiserver/defaults-and-validation/workloads/statuses.ts';
import { isSameJson } from '../../objects/apply/fields/compare-values.ts';
import type { ApiCall, UpdateStep } from '../api-call.ts';
import { certificateRequestSteps } from './certificate-requests.ts';
import { podSteps } from './pod-updates.ts';
import { validateMetadataUpdate } from './request-metadata.ts';

/** By resource and subresource. */
const steps = new Map<string, Readonly<Record<string, UpdateStep>>>([
  ['certificatesigningrequests', certificateRequestSteps],
  ['pods', podSteps],
]);

/**
 * Resets the fields that this write can't change, and applies the rules that the registry can't,
 * because they don't hold for the cluster's own components. Throws ApiError 403 or 422.
 * Upstream: apiserver pkg/registry/rest/update.go, BeforeUpdate.
 */
export function prepareUpdate(
  call: ApiCall,
  sent: Unstructured,
  stored: Stored<Unstructured>,
): Unstructured {
  const { resource, info } = call;
  const reset = copyFields(sent, stored, getWriteRules(resource, info.subresource).resets);
  validateMetadataUpdate(call, reset, stored);
  if (resource.definition) return reset;
  const object = steps.get(resource.resource)?.[info.subresource]?.(call, reset, stored) ?? reset;
  const errors =
    info.subresource === 'status' ? validateStatusUpdate(resource.resource, object, stored) : [];
  if (errors.length > 0) throw invalid(resource, info.name, errors);
  return object;
}

/**
 * Returns the object to store, with its generation. If only its managers' timestamps have changed,
 * returns the old object, which the registry doesn't write.
 * Upstream: apiserver pkg/endpoints/handlers/fieldmanager/equality.go.
 */
export function finishUpdate(
  { resource, info }: ApiCall,
  object: Unstructured,
  old: Stored<Unstructured>,
): Unstructured {
  const { generation = [] } = getWriteRules(resource, info.subresource);
  // In a custom resource, null and an empty list differ from a missing field.
  const isSame = resource.definition ? isSameJson : deepEqual;
  const hasChanged = (path: string) => !isSame(readField(object, path), readField(old, path));
  const changed = Object.keys({ ...object, ...old }).filter(
    (name) => name !== 'metadata' && hasChanged(name),
  );
  if (changed.length === 0 && deepEqual(omitTimes(object), omitTimes(old))) return old;
  const isNewGeneration =
    changed.some((name) => name !== 'status' && name !== 'apiVersion') ||
    generation.some(hasChanged);
  const current = old.metadata.generation;
  if (current === undefined) return object;
  return {
    ...object,
    metadata: { ...object.metadata, generation: current + (isNewGeneration ? 1 : 0) },
  };
}

/** Copies the fields at these paths from `source`. Copying `metadata` leaves the owners alone. */
function copyFields(
  target: Unstructured,
  source: Unstructured,
  paths: readonly string[],
): Unstructured {
  const { managedFields } = target.metadata ?? {};
  return paths.reduce((object, path) => {
    const value =
      path === 'metadata' ? { ...source.metadata, managedFields } : readPath(source, path);
    return value === readPath(object, path)
      ? object
      : (writePath(object, path, value) as Unstructured);
  }, target);
}

/** Reads a field for a comparison, in which an empty map of labels equals a missing one. */
function readField(object: Unstructured, path: string): unknown {
  return { [path.slice(path.lastIndexOf('.') + 1)]: readPath(object, path) };
}

/** Also omits the generation, which a deletion sets even on kinds that don't have one. */
function omitTimes({ metadata = {} }: Unstructured): object {
  const managedFields = metadata.managedFields?.map(({ time: _, ...entry }) => entry);
  return { ...metadata, generation: undefined, managedFields };
}
