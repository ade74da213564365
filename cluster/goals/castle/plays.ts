import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const startMembers =
  (...members: number[]): GoalAttempt =>
  async (cluster) => {
    for (const member of members) await cluster.interfere({ do: 'start-member', member });
    await cluster.patch('deployments', 'gate', { spec: { replicas: 2 } });
  };

export const solution = startMembers(1, 3);

/** Two members restore the quorum, but can't survive another failure. */
export const nearMiss = startMembers(1);
