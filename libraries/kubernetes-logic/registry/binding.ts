import { conflict, formatTime, type Pod, type Stored } from 'course/kit';

const binding = { group: '', resource: 'pods/binding' };

/**
 * Returns the Pod bound to a node. Throws ApiError 409 if it already has a node or is being
 * deleted.
 * Upstream: kubernetes pkg/registry/core/pod/storage/storage.go, setPodHostAndAnnotations.
 */
export function bindPod(pod: Stored, nodeName: string, now: number): Stored {
  const { metadata, spec, status } = pod as Stored<Pod>;
  const { name, deletionTimestamp } = metadata;
  if (deletionTimestamp)
    throw conflict(binding, name, `pod ${name} is being deleted, cannot be assigned to a host`);
  if (spec?.nodeName) {
    const node = JSON.stringify(spec.nodeName);
    throw conflict(binding, name, `pod ${name} is already assigned to node ${node}`);
  }
  const scheduled = { type: 'PodScheduled', status: 'True', lastTransitionTime: formatTime(now) };
  const others = (status?.conditions ?? []).filter(({ type }) => type !== 'PodScheduled');
  return {
    ...pod,
    spec: { ...spec, nodeName },
    status: { ...status, conditions: [...others, scheduled] },
  } as Stored;
}
