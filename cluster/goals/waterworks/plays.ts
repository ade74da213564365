import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = (cluster) =>
  cluster.patch('cronjobs', 'sample', { spec: { successfulJobsHistoryLimit: 1 } });

/** There is room again, but only for three more. */
export const nearMiss: GoalAttempt = async (cluster) => {
  for (const { metadata } of await cluster.list('jobs'))
    await cluster.delete('jobs', metadata.name);
};
