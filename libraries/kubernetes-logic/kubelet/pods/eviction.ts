import { formatTime, type Pod, type PodStatus } from 'course/kit';
import type { Eviction } from '../machine.ts';

const reason = 'Evicted';

/** Reports whether the Pod failed because its kubelet evicted it. */
export function wasEvicted({ status }: Pod): boolean {
  return status?.phase === 'Failed' && status.reason === reason;
}

/**
 * Marks a status as failed because the kubelet evicted the Pod.
 * Upstream: kubernetes pkg/kubelet/eviction/eviction_manager.go.
 */
export function withEviction(status: PodStatus, eviction: Eviction): PodStatus {
  const { message, at, isNodePressure } = eviction;
  const failed: PodStatus = { ...status, phase: 'Failed', reason, message };
  if (!isNodePressure) return failed;
  const type = 'DisruptionTarget';
  const others = (status.conditions ?? []).filter((each) => each.type !== type);
  const cause = { reason: 'TerminationByKubelet', message, lastTransitionTime: formatTime(at) };
  return { ...failed, conditions: [{ type, status: 'True', ...cause }, ...others] };
}
