import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = (cluster) => {
  const resources = { requests: { cpu: '100m', memory: '32Mi' } };
  const containers = [{ name: 'seller', image: 'web:1', resources }];
  return cluster.patch('deployments', 'kiosk', { spec: { template: { spec: { containers } } } });
};

/** There are more Pods, but their number does not follow the load. */
export const nearMiss: GoalAttempt = (cluster) =>
  cluster.patch('deployments', 'kiosk', { spec: { replicas: 3 } });
