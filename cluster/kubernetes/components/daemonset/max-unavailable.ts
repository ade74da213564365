import type { DaemonSet } from 'course/kit';
import { resolveIntOrPercent } from '#small-cluster';

type RollingUpdate = NonNullable<NonNullable<DaemonSet['spec']>['updateStrategy']>['rollingUpdate'];

/**
 * On how many nodes the Pods can be away at the same time during an update, of those that should have one.
 * An update with `maxSurge` alone replaces them one by one, because this cluster has no second Pod on a node.
 * Upstream: kubernetes pkg/controller/daemon/update.go, updatedDesiredNodeCounts.
 */
export function findMaxUnavailable(update: RollingUpdate, wanted: number): number {
  return Math.max(1, resolveIntOrPercent(update?.maxUnavailable ?? 1, wanted));
}
