import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';
import { replaceClaim } from '../engine/testing/replace-claim.ts';

export const solution: GoalAttempt = (cluster) =>
  replaceClaim(cluster, 'grain', { storageClassName: 'standard' });

/** The Pod starts, but its files are deleted with it. */
export const nearMiss: GoalAttempt = (cluster) =>
  cluster.patch('deployments', 'granary', {
    spec: { template: { spec: { volumes: [{ name: 'data', emptyDir: {} }] } } },
  });
