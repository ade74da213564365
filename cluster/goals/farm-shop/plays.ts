import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';
import { installShop } from './install-shop.ts';

export const solution: GoalAttempt = (cluster) =>
  installShop(cluster, 'image.tag=2,replicas=3,service.port=8080');

/** Fixes the live objects, but not the Helm release. */
export const nearMiss: GoalAttempt = async (cluster) => {
  await cluster.patch('deployments', 'farm-shop', { spec: { replicas: 3 } });
  await cluster.patch('services', 'farm-shop', {
    spec: { ports: [{ port: 8080, targetPort: 'http' }] },
  });
};
