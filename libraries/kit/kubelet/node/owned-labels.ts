import { deepEqual } from '../../equality.ts';
import type { Node } from '../../kubernetes.ts';

/** The Node labels that the kubelet owns. All other labels belong to other clients. */
export const ownLabels: readonly string[] = [
  'kubernetes.io/hostname',
  'kubernetes.io/os',
  'kubernetes.io/arch',
  'node.kubernetes.io/instance-type',
  'topology.kubernetes.io/region',
  'topology.kubernetes.io/zone',
];

/** If a Node has this annotation, a controller attaches its volumes instead of the kubelet. */
export const attachAnnotation = 'volumes.kubernetes.io/controller-managed-attach-detach';

/**
 * Returns the existing Node with the kubelet's labels and annotation updated from `own`, or undefined if they already
 * match. Everything that other clients wrote is kept, including taints.
 */
export function reconciled<T extends Node>(existing: T, own: Node): T | undefined {
  const labels = { ...existing.metadata?.labels };
  for (const name of ownLabels) setEntry(labels, name, own.metadata?.labels?.[name]);
  const annotations = { ...existing.metadata?.annotations };
  setEntry(annotations, attachAnnotation, own.metadata?.annotations?.[attachAnnotation] ?? '');
  const { labels: oldLabels, annotations: oldAnnotations } = existing.metadata ?? {};
  if (deepEqual({ labels, annotations }, { labels: oldLabels, annotations: oldAnnotations }))
    return undefined;
  return { ...existing, metadata: { ...existing.metadata, labels, annotations } };
}

/** Sets an entry. Undefined keeps the old value, and an empty string removes it. */
function setEntry(entries: Record<string, string>, name: string, value: string | undefined): void {
  if (value === '') delete entries[name];
  else if (value !== undefined) entries[name] = value;
}
