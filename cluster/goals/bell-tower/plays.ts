import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const restart =
  (component: string): GoalAttempt =>
  async (cluster) => {
    await cluster.interfere({ do: 'stop-component', component });
    await cluster.interfere({ do: 'start-component', component });
  };

export const solution = restart('replicaset controller');

/** The Deployment controller only copies the wrong counts, so restarting it doesn't help. */
export const nearMiss = restart('deployment controller');
