import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = (cluster) =>
  cluster.patch('configmaps', 'aurora', { metadata: { finalizers: null } });

/** Deleting it again doesn't remove the finalizer. */
export const nearMiss: GoalAttempt = (cluster) => cluster.delete('configmaps', 'aurora');
