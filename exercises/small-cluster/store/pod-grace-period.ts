import type { Pod } from 'course/kit';

/**
 * How many seconds a Pod may take to end. One that has no kubelet, or has ended, has nothing to shut down.
 * Less than no time is a second.
 * Upstream: kubernetes pkg/registry/core/pod/strategy.go, CheckGracefulDelete.
 */
export function podGracePeriod({ spec, status }: Pod, asked?: number): number {
  if (!spec?.nodeName || ['Succeeded', 'Failed'].includes(status?.phase ?? '')) return 0;
  const seconds = asked ?? spec.terminationGracePeriodSeconds ?? 30;
  return seconds < 0 ? 1 : seconds;
}
