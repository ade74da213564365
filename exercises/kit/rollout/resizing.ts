import type { Deployment, ReplicaSet } from '../kubernetes.ts';
import { desiredAnnotation, maxAnnotation, numberIn } from './annotations.ts';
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
    (set) => sizeOf(set) > 0 && (numberIn(set, desiredAnnotation) ?? wanted) !== wanted,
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
  return keepShares(deployment, active, wanted === 0 ? 0 : wanted + maxSurge);
}

/** Reports whether the rollout is complete for the current replica count. */
function isSaturated(set: ReplicaSet, wanted: number): boolean {
  const counts = [sizeOf(set), availablePods(set), numberIn(set, desiredAnnotation)];
  return counts.every((each) => each === wanted);
}

/** Scales proportionally, largest first. The largest also takes any remainder left by rounding. */
function keepShares(
  deployment: Deployment,
  active: readonly ReplicaSet[],
  goal: number,
): Record<string, number> {
  const change = goal - sumOf(active, sizeOf);
  const byTurn = active.toSorted(
    (a, b) => sizeOf(b) - sizeOf(a) || (change > 0 ? byAge(b, a) : byAge(a, b)),
  );
  const sizes: Record<string, number> = {};
  let left = change;
  for (const set of byTurn) {
    const share = left === 0 ? 0 : shareOf(deployment, set, goal);
    const part = change > 0 ? Math.min(share, left) : Math.max(share, left);
    sizes[replicaSetName(set)] = sizeOf(set) + part;
    left -= part;
  }
  const largest = replicaSetName(byTurn[0]!);
  sizes[largest] = Math.max(0, sizes[largest]! + left);
  return sizes;
}

/** Returns how much a ReplicaSet must grow or shrink to keep its share of the total. */
function shareOf({ status }: Deployment, set: ReplicaSet, goal: number): number {
  if (goal === 0) return -sizeOf(set);
  const before = numberIn(set, maxAnnotation) || (status?.replicas ?? 0);
  return before === 0 ? 0 : Math.round((sizeOf(set) * goal) / before) - sizeOf(set);
}
