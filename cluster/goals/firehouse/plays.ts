import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = (cluster) =>
  cluster.patch('deployments', 'alarm', {
    spec: { template: { spec: { priorityClassName: 'system-node-critical' } } },
  });

/** `alarm` gets scheduled, but only because `parade` no longer matches any node. */
export const nearMiss: GoalAttempt = (cluster) =>
  cluster.patch('daemonsets', 'parade', {
    spec: { template: { spec: { nodeSelector: { street: 'none' } } } },
  });
