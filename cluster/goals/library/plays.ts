import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const select =
  (selector: object): GoalAttempt =>
  (cluster) =>
    cluster.patch('services', 'library', { spec: { selector } });

export const solution = select({ app: 'library' });

/** One label is right, and the Pods do not have the other one. */
export const nearMiss = select({ app: 'library', floor: '1' });
