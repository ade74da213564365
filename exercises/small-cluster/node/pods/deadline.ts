import { type Pod, type PodStatus, parseTime } from 'course/kit';

/** Why a Pod has failed that ran too long. */
const exceeded = {
  reason: 'DeadlineExceeded',
  message: 'Pod was active on the node longer than the specified deadline',
};

/** When a Pod has to end, in milliseconds since 1970; Infinity if it need not, or already has. */
export function findDeadline({ spec, status }: Pod): number {
  const { activeDeadlineSeconds: seconds } = spec ?? {};
  const { startTime, phase } = status ?? {};
  const isOver = phase === 'Succeeded' || phase === 'Failed';
  if (seconds === undefined || startTime === undefined || isOver) return Number.POSITIVE_INFINITY;
  return parseTime(startTime) + seconds * 1000;
}

/** The status of a Pod whose deadline has ended it. Upstream: kubernetes pkg/kubelet/active_deadline.go. */
export function failLate(status: PodStatus): PodStatus {
  return { ...status, phase: 'Failed', ...exceeded };
}

/** Whether the deadline has ended it. */
export function hasFailedLate({ status }: Pod): boolean {
  return status?.phase === 'Failed' && status.reason === exceeded.reason;
}
