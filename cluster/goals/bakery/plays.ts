import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const setImage =
  (image: string): GoalAttempt =>
  (cluster) =>
    cluster.patch('deployments', 'bakery', {
      spec: { template: { spec: { containers: [{ name: 'shop', image }] } } },
    });

export const solution = setImage('web:1');

/** Replaces the image with another one that doesn't exist. */
export const nearMiss = setImage('wepp:1');
