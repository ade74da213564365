import {
  isPodReady,
  matchesLabelSelector,
  type Pod,
  type PodDisruptionBudget,
  type Stored,
} from 'course/kit';
import { resolveIntOrPercent } from '#small-cluster';

/** How many Pods a budget has, and how many of them it needs. */
export interface BudgetCount {
  readonly expected: number;
  readonly healthy: number;
  readonly wanted: number;
}

/** Counts the Pods of a budget's namespace that it is about. Upstream: kubernetes pkg/controller/disruption/disruption.go. */
export function countHealthy(
  { spec }: PodDisruptionBudget,
  pods: readonly Stored<Pod>[],
): BudgetCount {
  const own = pods.filter(({ metadata }) => matchesLabelSelector(spec?.selector, metadata.labels));
  const healthy = own.filter((pod) => runs(pod) && isPodReady(pod)).length;
  return { expected: own.length, healthy, wanted: countWanted(spec, own.length) };
}

/** A Pod that does not run serves nobody. */
export function runs({ metadata, status }: Stored<Pod>): boolean {
  return !metadata.deletionTimestamp && status?.phase === 'Running';
}

function countWanted(spec: PodDisruptionBudget['spec'], pods: number): number {
  const { minAvailable = 1, maxUnavailable } = spec ?? {};
  if (maxUnavailable !== undefined)
    return Math.max(0, pods - resolveIntOrPercent(maxUnavailable, pods));
  return resolveIntOrPercent(minAvailable, pods);
}
