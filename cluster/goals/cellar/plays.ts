import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';
import { replaceClaim } from '../engine/testing/replace-claim.ts';

export const solution: GoalAttempt = async (cluster, harness) => {
  await cluster.patch('persistentvolumes', 'cellar-shelf', { spec: { claimRef: { uid: null } } });
  await nearMiss(cluster, harness);
};

/** The new claim names the volume, but the volume is still bound to the old claim. */
export const nearMiss: GoalAttempt = async (cluster) => {
  await cluster.patch('deployments', 'cellar', { spec: { replicas: 0 } });
  const specChanges = { storageClassName: 'cellar-shelves', volumeName: 'cellar-shelf' };
  await replaceClaim(cluster, 'wine', specChanges);
  await cluster.patch('deployments', 'cellar', { spec: { replicas: 1 } });
};

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /binds wine to a new volume$/,
  /binds wine to cellar-shelf$/,
];
