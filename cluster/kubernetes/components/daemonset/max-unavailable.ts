import type { RollingUpdateDaemonSet } from 'course/kit';
import { resolveIntOrPercent } from '#kubernetes-logic';

/**
 * Returns how many of the nodes that should run a Pod may be without one during an update. With
 * only `maxSurge` set, Pods are replaced one at a time, because this cluster never runs a second
 * Pod on a node.
 * Upstream: kubernetes pkg/controller/daemon/update.go, updatedDesiredNodeCounts.
 */
export function resolveMaxUnavailable(
  update: RollingUpdateDaemonSet | undefined,
  desired: number,
): number {
  return Math.max(1, resolveIntOrPercent(update?.maxUnavailable ?? 1, desired));
}
