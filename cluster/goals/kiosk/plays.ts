import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = (cluster) => {
  const resources = { requests: { cpu: '100m', memory: '32Mi' } };
  const containers = [{ name: 'seller', image: 'web:1', resources }];
  return cluster.patch('deployments', 'kiosk', { spec: { template: { spec: { containers } } } });
};

/** Adds Pods, but their number doesn't scale with the load. */
export const nearMiss: GoalAttempt = (cluster) =>
  cluster.patch('deployments', 'kiosk', { spec: { replicas: 3 } });
