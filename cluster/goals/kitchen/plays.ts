import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const setVerbs =
  (...verbs: string[]): GoalAttempt =>
  (cluster) =>
    cluster.patch('roles', 'cold-dishes', {
      rules: [{ apiGroups: [''], resources: ['configmaps'], verbs }],
    });

export const solution = setVerbs('list', 'watch');

/** The repeated lists stop, but only because the client can no longer list at all. */
export const nearMiss = setVerbs('get');
