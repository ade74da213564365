import type { GoalCluster } from '../goal-cluster.ts';

const results = new WeakMap<object, Map<string, unknown>>();

/**
 * A check looks twice a second, but a trial takes longer, and the player can see it. So it runs once for each `subject`: all on which
 * its result depends, such as the uid of a Pod. Undefined counts as no result.
 */
export async function rememberTrial<T>(
  { connection }: GoalCluster,
  subject: unknown,
  trial: () => Promise<T>,
): Promise<T> {
  const known = results.get(connection) ?? new Map<string, unknown>();
  results.set(connection, known);
  const key = JSON.stringify(subject);
  if (known.get(key) === undefined) known.set(key, await trial());
  return known.get(key) as T;
}
