import { type Pod, parseTime } from 'course/kit';

/**
 * Returns how long a Pod must stay ready before it counts as available: 0 if it already does, and
 * Infinity if it isn't ready.
 */
export function msUntilAvailable({ status }: Pod, minReadySeconds = 0, now: number): number {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  if (ready?.status !== 'True') return Number.POSITIVE_INFINITY;
  const since = ready.lastTransitionTime ? parseTime(ready.lastTransitionTime) : now;
  return Math.max(0, since + minReadySeconds * 1000 - now);
}
