import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const setLimits =
  (rollingUpdate: object): GoalAttempt =>
  (cluster) =>
    cluster.patch('deployments', 'tea', { spec: { strategy: { rollingUpdate } } });

export const solution = setLimits({ maxSurge: 0, maxUnavailable: 1 });

/** More surge only asks for more Pods that the quota rejects. */
export const nearMiss = setLimits({ maxSurge: '100%' });

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [/scales tea-\w+ down from 3 to 2$/];
