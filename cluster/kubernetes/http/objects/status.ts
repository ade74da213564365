import { deepEqual } from 'course/kit';
import type { ApiCall } from '../api-call.ts';
import type { View } from './views.ts';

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
 * Settled by the status strategy in each pkg/registry/<group>/<resource>/strategy.go: most of them restore only the spec.
 */
export const statusView: View = {
  show: (object) => object,
  store({ registry, resource }: ApiCall, changed) {
    const written = registry.updateStatus(changed);
    const { metadata } = written;
    const fixed = resource.definition ? notes : (kept[resource.resource] ?? []);
    const sent = notes.filter((name) => !fixed.includes(name));
    const news = Object.fromEntries(sent.map((name) => [name, changed.metadata?.[name]]));
    if (deepEqual({ ...metadata, ...news }, metadata)) return written;
    return registry.update({ ...written, metadata: { ...metadata, ...news } });
  },
};
