import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = (cluster) =>
  cluster.patch('configmaps', 'aurora', { metadata: { finalizers: null } });

/** To delete it again changes nothing. */
export const nearMiss: GoalAttempt = (cluster) => cluster.delete('configmaps', 'aurora');
