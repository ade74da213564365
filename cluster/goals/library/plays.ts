import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const setSelector =
  (selector: object): GoalAttempt =>
  (cluster) =>
    cluster.patch('services', 'library', { spec: { selector } });

export const solution = setSelector({ app: 'library' });

/** One label matches, but the Pods don't have the other. */
export const nearMiss = setSelector({ app: 'library', floor: '1' });
