import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

/** The cause is gone, but nothing tells the controller. */
export const nearMiss: GoalAttempt = (cluster) =>
  cluster.patch('resourcequotas', 'bays', { spec: { hard: { pods: '3' } } });

export const solution: GoalAttempt = async (cluster, harness) => {
  await nearMiss(cluster, harness);
  await harness.advanceSeconds(2);
  await cluster.patch('replicasets', 'washer', { metadata: { annotations: { retry: 'now' } } });
};

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /error: 403 Forbidden/,
  /onUpdate\(ReplicaSet washer\)/,
  /{ key: "car-wash\/washer" }$/,
];
