import { compareBytes } from '../bytes.ts';
import type { Deployment, KubernetesObject, ReplicaSet } from '../kubernetes.ts';

/** Returns a Deployment's `spec.replicas`, which defaults to 1. */
export function wantedPods({ spec }: Deployment): number {
  return spec?.replicas ?? 1;
}

/** Returns a ReplicaSet's `spec.replicas`, which defaults to 1. */
export function sizeOf({ spec }: ReplicaSet): number {
  return spec?.replicas ?? 1;
}

/** Returns a ReplicaSet's `status.availableReplicas`, which defaults to 0. */
export function availablePods({ status }: ReplicaSet): number {
  return status?.availableReplicas ?? 0;
}

/** Returns a ReplicaSet's name, or '' if it has none. */
export function replicaSetName({ metadata }: ReplicaSet): string {
  return metadata?.name ?? '';
}

/** Sums a value over ReplicaSets, as in `sumOf(sets, sizeOf)`. */
export function sumOf(sets: readonly ReplicaSet[], count: (set: ReplicaSet) => number): number {
  return sets.reduce((total, set) => total + count(set), 0);
}

/** A `toSorted` comparator: oldest first, then by name within the same second. */
export function byAge(
  { metadata: a = {} }: KubernetesObject,
  { metadata: b = {} }: KubernetesObject,
): number {
  return (
    compareBytes(a.creationTimestamp ?? '', b.creationTimestamp ?? '') ||
    compareBytes(a.name ?? '', b.name ?? '')
  );
}

/** Returns the new ReplicaSet, if any, then the old ones. */
export function allSets<T extends ReplicaSet>(
  newSet: T | undefined,
  oldSets: readonly T[],
): readonly T[] {
  return newSet ? [newSet, ...oldSets] : oldSets;
}
