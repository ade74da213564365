import type { GoalCluster } from '../goal-cluster.ts';

const cachesByConnection = new WeakMap<object, Map<string, unknown>>();

/**
 * Caches the result of a trial: a real request or test Pod that a check uses. Checks run twice a
 * second, but a trial is slower and visible to the learner, so it runs once per `cacheKey`. The key
 * must include everything that the result depends on, such as a Pod's UID. An undefined result
 * isn't cached.
 */
export async function cacheTrial<T>(
  { connection }: GoalCluster,
  cacheKey: unknown,
  trial: () => Promise<T>,
): Promise<T> {
  const cache = cachesByConnection.get(connection) ?? new Map<string, unknown>();
  cachesByConnection.set(connection, cache);
  const key = JSON.stringify(cacheKey);
  if (cache.get(key) === undefined) cache.set(key, await trial());
  return cache.get(key) as T;
}
