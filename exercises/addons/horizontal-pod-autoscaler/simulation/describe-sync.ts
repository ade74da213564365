import type { HorizontalPodAutoscalerStatus } from 'course/kit';
import { plural, t } from '#simulation';

/** Describes what the autoscaler measured in one sync, what it did and why. */
export function describeSync(
  before: number,
  after: number,
  status: HorizontalPodAutoscalerStatus | undefined,
  isStarting: boolean,
): string[] {
  if (before === 0) return [t('web is scaled to 0, so the autoscaler does nothing.')];
  const utilization = status?.currentMetrics?.[0]?.resource?.current.averageUtilization;
  if (utilization === undefined)
    return [t('There are no metrics, so the autoscaler changes nothing.')];
  const reasons = (status?.conditions ?? []).map(({ reason }) => reason);
  return [
    t('The Pods are at {utilization}%, and the target is 50%.', { utilization }),
    after === before
      ? explainNoChange(after, utilization, reasons, isStarting)
      : describeScaling(before, after, reasons),
  ];
}

type Reasons = readonly (string | undefined)[];

function describeScaling(before: number, after: number, reasons: Reasons): string {
  if (reasons.includes('ScaleUpLimit') || reasons.includes('TooManyReplicas'))
    return plural(
      'The autoscaler scales web from {before} to {count} Pod, the most that is allowed right now.',
      'The autoscaler scales web from {before} to {count} Pods, the most that is allowed right now.',
      after,
      { before },
    );
  return plural(
    'The autoscaler scales web from {before} to {count} Pod.',
    'The autoscaler scales web from {before} to {count} Pods.',
    after,
    { before },
  );
}

function explainNoChange(
  count: number,
  utilization: number,
  reasons: Reasons,
  isStarting: boolean,
): string {
  if (reasons.includes('ScaleDownStabilized'))
    return plural(
      '{count} Pod was needed in the last minute, so none is removed yet.',
      '{count} Pods were needed in the last minute, so none is removed yet.',
      count,
    );
  if (Math.abs(utilization - 50) <= 5)
    return t('That is within the tolerance, so nothing changes.');
  if (isStarting)
    return t('A new Pod is still starting. It counts as idle, so nothing changes yet.');
  if (reasons.includes('TooFewReplicas'))
    return plural(
      'web must keep at least {count} Pod.',
      'web must keep at least {count} Pods.',
      count,
    );
  if (reasons.includes('TooManyReplicas'))
    return plural(
      'web has reached its limit of {count} Pod.',
      'web has reached its limit of {count} Pods.',
      count,
    );
  return t('{count} × {utilization} / 50 still rounds up to {count}.', { count, utilization });
}
