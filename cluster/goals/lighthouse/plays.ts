import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const key = '/lighthouse/keeper';

export const solution: GoalAttempt = async (cluster) => {
  await cluster.etcd({ call: 'grant', lease: 7, ttl: 60 });
  await cluster.etcd({ call: 'put', key, value: 'ada', options: { lease: 7 } });
};

/** Writes the right value, but without a lease, so it never expires. */
export const nearMiss: GoalAttempt = async (cluster) => {
  await cluster.etcd({ call: 'put', key, value: 'ada' });
};
