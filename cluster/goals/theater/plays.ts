import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const show =
  (image: string): GoalAttempt =>
  (cluster) =>
    cluster.patch('deployments', 'theater', {
      spec: { template: { spec: { containers: [{ name: 'stage', image }] } } },
    });

export const solution = show('web:1');

/** A version that works, but not the one that people want back. */
export const nearMiss = show('web:2');
