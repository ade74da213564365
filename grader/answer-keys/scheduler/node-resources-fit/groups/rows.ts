import type { Pod } from 'course/kit';
import { type InsufficientResource, podRequest } from '#exercise/scheduler/node-resources-fit';

/**
 * Returns a Pod's CPU request according to the learner's own `podRequest`. These tests are the
 * exercise's first step, so they must pass while that function handles only one container.
 */
export function cpuRequest(testPod: Pod): number {
  return podRequest(testPod).cpu ?? 0;
}

export function shortage(
  resource: string,
  requested: number,
  used: number,
  capacity: number,
): InsufficientResource {
  return { resource, reason: `Insufficient ${resource}`, requested, used, capacity };
}

/**
 * Sorts rows by resource, because the order of extended resources depends on the order in which the
 * containers list them.
 */
export function sortRows(rows: unknown): unknown {
  if (!Array.isArray(rows)) return rows;
  return rows.toSorted((a, b) => `${a?.resource}`.localeCompare(`${b?.resource}`));
}

export function tooManyPods(used: number, capacity: number): InsufficientResource {
  return { resource: 'pods', reason: 'Too many pods', requested: 1, used, capacity };
}
