import type { Pod } from '../kubernetes.ts';
import { parseTime } from '../time.ts';

/** Reports whether the Pod's `Ready` condition is `True`. */
export function isPodReady(pod: Pod): boolean {
  return readyCondition(pod) !== undefined;
}

/** Returns when the Pod became ready, or undefined if it's unready or that's unknown. */
export function podReadySince(pod: Pod): string | undefined {
  return readyCondition(pod)?.lastTransitionTime;
}

function readyCondition({ status }: Pod) {
  return status?.conditions?.find(({ type, status }) => type === 'Ready' && status === 'True');
}

/**
 * A `sort` comparator for equally ready Pods, which is negative if `a` should be deleted before `b`. The criteria, in
 * order, are a lower deletion cost, more of `others` on the same node, less time ready, more restarts, and more recent
 * creation. `now` is in milliseconds.
 * Upstream: kubernetes v1.32, pkg/controller/controller_utils.go, ActivePodsWithRanks.Less.
 */
export function comparePodWorth(a: Pod, b: Pod, others: readonly Pod[], now: number): number {
  const podsOnSameNode = (pod: Pod) => countByNode(others, now).get(nodeOf(pod)) ?? 0;
  return (
    deletionCost(a) - deletionCost(b) ||
    podsOnSameNode(b) - podsOnSameNode(a) ||
    youngerFirst(a, podReadySince(a), b, podReadySince(b), now) ||
    maxRestarts(b) - maxRestarts(a) ||
    youngerFirst(a, a.metadata?.creationTimestamp, b, b.metadata?.creationTimestamp, now)
  );
}

/** Cached, because a sort passes the same Pods repeatedly. By a later `now`, the caller may have refilled the array. */
const nodeCountCache = new WeakMap<readonly Pod[], { now: number; counts: Map<string, number> }>();

function countByNode(pods: readonly Pod[], now: number): ReadonlyMap<string, number> {
  const cached = nodeCountCache.get(pods);
  if (cached && cached.now === now) return cached.counts;
  const counts = new Map<string, number>();
  for (const pod of pods) counts.set(nodeOf(pod), (counts.get(nodeOf(pod)) ?? 0) + 1);
  nodeCountCache.set(pods, { now, counts });
  return counts;
}

function nodeOf({ spec }: Pod): string {
  return spec?.nodeName ?? '';
}

/** Returns the deletion cost set by the Pod's owner, or 0 if it's missing or invalid. */
function deletionCost({ metadata }: Pod): number {
  const text = metadata?.annotations?.['controller.kubernetes.io/pod-deletion-cost'] ?? '';
  const cost = /^(0|[1-9]\d*|-\d+)$/.test(text) ? Number(text) : 0;
  return cost >= -(2 ** 31) && cost < 2 ** 31 ? cost : 0;
}

function maxRestarts({ status }: Pod): number {
  return Math.max(0, ...(status?.containerStatuses ?? []).map(({ restartCount }) => restartCount));
}

/** Pods of similar age are ordered by uid, which is effectively random, so the youngest aren't always deleted first. */
function youngerFirst(
  a: Pod,
  timeA: string | undefined,
  b: Pod,
  timeB: string | undefined,
  now: number,
): number {
  if (!timeA || !timeB) return Number(Boolean(timeA)) - Number(Boolean(timeB));
  if (parseTime(timeA) === parseTime(timeB)) return 0;
  const byAge = logarithmicAge(timeA, now) - logarithmicAge(timeB, now);
  return byAge || ((a.metadata?.uid ?? '') < (b.metadata?.uid ?? '') ? -1 : 1);
}

function logarithmicAge(time: string, now: number): number {
  const nanoseconds = (now - parseTime(time)) * 1e6;
  return nanoseconds > 0 ? Math.floor(Math.log2(nanoseconds)) : -1;
}
