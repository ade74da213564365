import { compareBytes } from '../bytes.ts';
import type { Deployment, KubernetesObject, ReplicaSet } from '../kubernetes.ts';

/** Returns a Deployment's desired number of Pods: `spec.replicas`, which defaults to 1. */
export function wantedPods({ spec }: Deployment): number {
  return spec?.replicas ?? 1;
}

/** Returns a ReplicaSet's size: `spec.replicas`, which defaults to 1. */
export function sizeOf({ spec }: ReplicaSet): number {
  return spec?.replicas ?? 1;
}

/** Returns a ReplicaSet's number of available Pods: `status.availableReplicas`, which defaults to 0. */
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

/**
 * A `toSorted` comparator that puts the oldest object first. Objects created in the same second are
 * ordered by name.
 */
export function byAge(
  { metadata: a = {} }: KubernetesObject,
  { metadata: b = {} }: KubernetesObject,
): number {
  return (
    compareBytes(a.creationTimestamp ?? '', b.creationTimestamp ?? '') ||
    compareBytes(a.name ?? '', b.name ?? '')
  );
}

/** Returns the new ReplicaSet, if there is one, followed by the old ones. */
export function allSets<T extends ReplicaSet>(
  newSet: T | undefined,
  oldSets: readonly T[],
): readonly T[] {
  return newSet ? [newSet, ...oldSets] : oldSets;
}
