import type { Deployment, ReplicaSet } from '../kubernetes.ts';
import { desiredAnnotation, getIntAnnotation, maxAnnotation } from './annotations.ts';
import {
  allSets,
  availablePods,
  byAge,
  replicaSetName,
  sizeOf,
  sumOf,
  wantedPods,
} from './replica-sets.ts';

/** Reports whether the Deployment's replica count has changed since the size of one of its ReplicaSets was written. */
export function wasResized(deployment: Deployment, sets: readonly ReplicaSet[]): boolean {
  const wanted = wantedPods(deployment);
  return sets.some(
    (set) => sizeOf(set) > 0 && (getIntAnnotation(set, desiredAnnotation) ?? wanted) !== wanted,
  );
}

/**
 * Returns sizes by name after the Deployment is scaled. A sole ReplicaSet with Pods gets them all, and a complete rollout
 * scales the old ones to 0. During a rolling update, each keeps its share.
 * Upstream: kubernetes v1.32, pkg/controller/deployment/sync.go, scale; util/deployment_util.go, getReplicaSetFraction.
 */
export function shareReplicas(
  deployment: Deployment,
  newSet: ReplicaSet | undefined,
  oldSets: readonly ReplicaSet[],
  maxSurge: number,
): Record<string, number> {
  const wanted = wantedPods(deployment);
  const active = allSets(newSet, oldSets).filter((set) => sizeOf(set) > 0);
  const only = active[0] ?? newSet ?? oldSets.toSorted(byAge).at(-1);
  if (active.length < 2) return only ? { [replicaSetName(only)]: wanted } : {};
  if (newSet && isSaturated(newSet, wanted))
    return Object.fromEntries(oldSets.map((set) => [replicaSetName(set), 0]));
  if (deployment.spec?.strategy?.type === 'Recreate') return {};
  return scaleProportionally(deployment, active, wanted === 0 ? 0 : wanted + maxSurge);
}

/** Reports whether the rollout is complete for the current replica count. */
function isSaturated(set: ReplicaSet, wanted: number): boolean {
  const counts = [sizeOf(set), availablePods(set), getIntAnnotation(set, desiredAnnotation)];
  return counts.every((each) => each === wanted);
}

/** Scales proportionally, largest first. The largest also takes any remainder left by rounding. */
function scaleProportionally(
  deployment: Deployment,
  active: readonly ReplicaSet[],
  targetTotal: number,
): Record<string, number> {
  const change = targetTotal - sumOf(active, sizeOf);
  const ordered = active.toSorted(
    (a, b) => sizeOf(b) - sizeOf(a) || (change > 0 ? byAge(b, a) : byAge(a, b)),
  );
  const sizes: Record<string, number> = {};
  let remaining = change;
  for (const set of ordered) {
    const share = remaining === 0 ? 0 : getProportionalChange(deployment, set, targetTotal);
    const delta = change > 0 ? Math.min(share, remaining) : Math.max(share, remaining);
    sizes[replicaSetName(set)] = sizeOf(set) + delta;
    remaining -= delta;
  }
  const largest = replicaSetName(ordered[0]!);
  sizes[largest] = Math.max(0, sizes[largest]! + remaining);
  return sizes;
}

/** Returns how much a ReplicaSet must grow or shrink to keep its share of the total. */
function getProportionalChange(
  { status }: Deployment,
  set: ReplicaSet,
  targetTotal: number,
): number {
  if (targetTotal === 0) return -sizeOf(set);
  const previousTotal = getIntAnnotation(set, maxAnnotation) || (status?.replicas ?? 0);
  return previousTotal === 0
    ? 0
    : Math.round((sizeOf(set) * targetTotal) / previousTotal) - sizeOf(set);
}
