import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const setImage =
  (image: string): GoalAttempt =>
  (cluster) =>
    cluster.patch('deployments', 'theater', {
      spec: { template: { spec: { containers: [{ name: 'stage', image }] } } },
    });

export const solution = setImage('web:1');

/** This version works, but the task asks for a rollback to version 1. */
export const nearMiss = setImage('web:2');
