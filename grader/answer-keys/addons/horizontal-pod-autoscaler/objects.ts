import type { LoadTarget, PodLoad } from 'course/kit';

/** Builds a Pod that requests one core and uses `used` millicores. */
export function podUsing(used: number | undefined, overrides: Partial<PodLoad> = {}): PodLoad {
  return { used, requested: 1000, worstCase: 1000, isStarting: false, ...overrides };
}

/** Builds a Pod that has just started. */
export function startingPod(used?: number): PodLoad {
  return podUsing(used, { isStarting: true });
}

export const unmeasuredPod = podUsing(undefined);

/** Builds a target that is a percentage of the Pods' requests. */
export function utilization(value: number): LoadTarget {
  return { type: 'Utilization', value };
}

export const minute = 60_000;
