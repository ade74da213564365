import { deepEqual, invalid, type Unstructured } from 'course/kit';
import { checkStatus } from '../../apiserver/defaults-and-validation/workloads/statuses.ts';
import type { ApiCall, View } from '../api-call.ts';

const notes = ['labels', 'annotations'] as const;

/** What stays as it was when the status of such an object is written. A custom resource keeps all notes. */
const kept: Readonly<Record<string, readonly string[]>> = {
  apiservices: notes,
  customresourcedefinitions: notes,
  deployments: ['labels'],
  flowschemas: notes,
  prioritylevelconfigurations: notes,
  validatingadmissionpolicies: notes,
  volumeattachments: notes,
};

/**
 * The status of an object. Labels and annotations that a client sends along with it are stored, too.
 * Upstream: the status strategy in each pkg/registry/<group>/<resource>/strategy.go: most of them restore only the spec.
 */
export const statusView: View = {
  show: (object) => object,
  store(call, changed) {
    const { registry, resource } = call;
    if (!resource.definition) requirePossible(call, changed);
    const written = registry.updateStatus(changed);
    const { metadata } = written;
    const fixed = resource.definition ? notes : (kept[resource.resource] ?? []);
    const sent = notes.filter((name) => !fixed.includes(name));
    const news = Object.fromEntries(sent.map((name) => [name, changed.metadata?.[name]]));
    if (deepEqual({ ...metadata, ...news }, metadata)) return written;
    return registry.update({ ...written, metadata: { ...metadata, ...news } });
  },
};

/** Throws ApiError 422. A client that has not seen the latest state is told that by the registry. */
function requirePossible({ registry, resource, info }: ApiCall, changed: Unstructured): void {
  const stored = registry.get(info.namespace, info.name);
  const seen = changed.metadata?.resourceVersion;
  if (seen && seen !== stored.metadata.resourceVersion) return;
  const errors = checkStatus(resource.resource, changed, stored);
  if (errors.length > 0) throw invalid(resource, info.name, errors);
}
