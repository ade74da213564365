import { formatTime } from 'course/kit';
import type { CrdCondition } from '../crd.ts';

/**
 * Adds or updates a condition. Its `lastTransitionTime` only changes when its status does.
 * Upstream: SetCRDCondition in apiextensions-apiserver.
 */
export function setCondition(
  conditions: readonly CrdCondition[],
  { type, status, reason, message }: Omit<CrdCondition, 'lastTransitionTime'>,
  now: number,
): CrdCondition[] {
  const existing = conditions.find((each) => each.type === type);
  const lastTransitionTime =
    existing?.status === status ? existing.lastTransitionTime : formatTime(now);
  const updated = { type, status, lastTransitionTime, reason, message };
  return existing
    ? conditions.map((each) => (each === existing ? updated : each))
    : [...conditions, updated];
}
