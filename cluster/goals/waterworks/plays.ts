import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = (cluster) =>
  cluster.patch('cronjobs', 'sample', { spec: { successfulJobsHistoryLimit: 1 } });

/** This frees up the quota, but only for three more Jobs. */
export const nearMiss: GoalAttempt = async (cluster) => {
  for (const { metadata } of await cluster.list('jobs'))
    await cluster.delete('jobs', metadata.name);
};
