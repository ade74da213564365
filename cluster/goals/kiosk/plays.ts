import { editContainer } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = editContainer({
  resources: { requests: { cpu: '100m', memory: '32Mi' } },
});

/** Adds Pods, but their number doesn't scale with the load. */
export const nearMiss: GoalAttempt = (cluster) =>
  cluster.patch('deployments', 'kiosk', { spec: { replicas: 3 } });
