import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = (cluster) =>
  cluster.patch('deployments', 'alarm', {
    spec: { template: { spec: { priorityClassName: 'system-node-critical' } } },
  });

/** The alarm gets its place, but only because the parade fits on no node any more. */
export const nearMiss: GoalAttempt = (cluster) =>
  cluster.patch('daemonsets', 'parade', {
    spec: { template: { spec: { nodeSelector: { street: 'none' } } } },
  });
