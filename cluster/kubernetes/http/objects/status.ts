import { deepEqual, invalid, type Unstructured } from 'course/kit';
import { validateStatusUpdate } from '../../apiserver/defaults-and-validation/workloads/statuses.ts';
import type { ApiCall, ObjectView } from '../api-call.ts';

const labelsAndAnnotations = ['labels', 'annotations'] as const;

/**
 * The metadata fields that a status update can't change, by resource. For custom resources, it
 * can't change either field.
 */
const preservedFields: Readonly<Record<string, readonly string[]>> = {
  apiservices: labelsAndAnnotations,
  customresourcedefinitions: labelsAndAnnotations,
  deployments: ['labels'],
  flowschemas: labelsAndAnnotations,
  prioritylevelconfigurations: labelsAndAnnotations,
  resourceclaims: labelsAndAnnotations,
  validatingadmissionpolicies: labelsAndAnnotations,
  volumeattachments: labelsAndAnnotations,
};

/**
 * The `status` subresource. Labels and annotations sent along with the status are stored too.
 * Upstream: the status strategy in each pkg/registry/<group>/<resource>/strategy.go. Most of them
 * restore only the spec.
 */
export const statusView: ObjectView = {
  show: (object) => object,
  store(call, changed) {
    const { registry, resource } = call;
    if (!resource.definition) requireValidStatus(call, changed);
    const written = registry.updateStatus(changed);
    const { metadata } = written;
    const preserved = resource.definition
      ? labelsAndAnnotations
      : (preservedFields[resource.resource] ?? []);
    const writable = labelsAndAnnotations.filter((name) => !preserved.includes(name));
    const updates = Object.fromEntries(writable.map((name) => [name, changed.metadata?.[name]]));
    if (deepEqual({ ...metadata, ...updates }, metadata)) return written;
    return registry.update({ ...written, metadata: { ...metadata, ...updates } });
  },
};

/**
 * Throws ApiError 422 for an invalid status. Skips stale updates, which get a conflict from the
 * registry.
 */
function requireValidStatus({ registry, resource, info }: ApiCall, changed: Unstructured): void {
  const stored = registry.get(info.namespace, info.name);
  const sentVersion = changed.metadata?.resourceVersion;
  if (sentVersion && sentVersion !== stored.metadata.resourceVersion) return;
  const errors = validateStatusUpdate(resource.resource, changed, stored);
  if (errors.length > 0) throw invalid(resource, info.name, errors);
}
