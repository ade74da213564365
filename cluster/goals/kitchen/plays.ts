import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const allow =
  (...verbs: string[]): GoalAttempt =>
  (cluster) =>
    cluster.patch('roles', 'cold-dishes', {
      rules: [{ apiGroups: [''], resources: ['configmaps'], verbs }],
    });

export const solution = allow('list', 'watch');

/** The lists end, but the cook gets no orders. */
export const nearMiss = allow('get');
