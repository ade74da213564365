import { formatTime, type PodCondition, type PodStatus } from 'course/kit';

/**
 * Creates the DisruptionTarget condition, which tells a Pod's controller that the Pod didn't fail
 * by itself, and why it's being removed.
 */
export function createDisruptionTarget(reason: string, message: string, now: number): PodCondition {
  const lastTransitionTime = formatTime(now);
  return { type: 'DisruptionTarget', status: 'True', reason, message, lastTransitionTime };
}

/**
 * Returns a Pod's conditions with `condition` added, replacing any existing one of the same type.
 */
export function replaceCondition(status: PodStatus = {}, condition: PodCondition): PodCondition[] {
  const others = (status.conditions ?? []).filter(({ type }) => type !== condition.type);
  return [...others, condition];
}
