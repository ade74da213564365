import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = (cluster) =>
  cluster.interfere({ do: 'start-component', component: 'scheduler' });

/** These Pods bypass the scheduler, but any other Pod would stay Pending. */
export const nearMiss: GoalAttempt = (cluster) =>
  cluster.patch('deployments', 'desk', { spec: { template: { spec: { nodeName: 'node-1' } } } });
