import type { Pod } from 'course/kit';

/**
 * Returns a Pod's deletion grace period in seconds. It's 0 for an unscheduled or finished Pod,
 * which has nothing to shut down. A negative value becomes 1.
 * Upstream: kubernetes pkg/registry/core/pod/strategy.go, CheckGracefulDelete.
 */
export function podGracePeriod({ spec, status }: Pod, requested?: number): number {
  if (!spec?.nodeName || ['Succeeded', 'Failed'].includes(status?.phase ?? '')) return 0;
  const seconds = requested ?? spec.terminationGracePeriodSeconds ?? 30;
  return seconds < 0 ? 1 : seconds;
}
