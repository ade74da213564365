import { type Pod, type PodStatus, parseTime } from 'course/kit';

/** The reason and message for a Pod that ran too long. */
const exceeded = {
  reason: 'DeadlineExceeded',
  message: 'Pod was active on the node longer than the specified deadline',
};

/**
 * Returns a Pod's active deadline in milliseconds since 1970, or Infinity if it has none or has
 * finished.
 */
export function findDeadline({ spec, status }: Pod): number {
  const { activeDeadlineSeconds: seconds } = spec ?? {};
  const { startTime, phase } = status ?? {};
  const isFinished = phase === 'Succeeded' || phase === 'Failed';
  if (seconds === undefined || startTime === undefined || isFinished)
    return Number.POSITIVE_INFINITY;
  return parseTime(startTime) + seconds * 1000;
}

/**
 * Marks a status as failed because the deadline passed.
 * Upstream: kubernetes pkg/kubelet/active_deadline.go.
 */
export function withDeadlineExceeded(status: PodStatus): PodStatus {
  return { ...status, phase: 'Failed', ...exceeded };
}

/** Reports whether the Pod failed because its deadline passed. */
export function hasExceededDeadline({ status }: Pod): boolean {
  return status?.phase === 'Failed' && status.reason === exceeded.reason;
}
