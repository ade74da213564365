import type { HorizontalPodAutoscalerStatus } from 'course/kit';
import { pluralize } from '#simulation';

/** Describes what the autoscaler measured in one sync, what it did and why. */
export function describeSync(
  before: number,
  after: number,
  status: HorizontalPodAutoscalerStatus | undefined,
  isStarting: boolean,
): string[] {
  const reasons = (status?.conditions ?? []).map(({ reason }) => reason);
  if (before === 0) return ['web is scaled to 0, so the autoscaler does nothing.'];
  const utilization = status?.currentMetrics?.[0]?.resource?.current.averageUtilization;
  if (utilization === undefined)
    return ['There are no metrics, so the autoscaler changes nothing.'];
  const measured = `The Pods are at ${utilization}%, and the target is 50%.`;
  const isLimited = reasons.includes('ScaleUpLimit') || reasons.includes('TooManyReplicas');
  if (after !== before)
    return [
      measured,
      `The autoscaler scales web from ${before} to ${pluralize(after, 'Pod')}${isLimited ? ', the most that is allowed right now' : ''}.`,
    ];
  if (reasons.includes('ScaleDownStabilized'))
    return [
      measured,
      `${pluralize(after, 'Pod')} ${after === 1 ? 'was' : 'were'} needed in the last minute, so none is removed yet.`,
    ];
  if (Math.abs(utilization - 50) <= 5)
    return [measured, 'That is within the tolerance, so nothing changes.'];
  if (isStarting)
    return [measured, 'A new Pod is still starting. It counts as idle, so nothing changes yet.'];
  if (reasons.includes('TooFewReplicas'))
    return [measured, `web must keep at least ${pluralize(after, 'Pod')}.`];
  if (reasons.includes('TooManyReplicas'))
    return [measured, `web has reached its limit of ${pluralize(after, 'Pod')}.`];
  return [measured, `${after} × ${utilization} / 50 still rounds up to ${after}.`];
}
