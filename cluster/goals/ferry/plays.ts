import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const setPorts =
  (port: number, targetPort: number): GoalAttempt =>
  (cluster) =>
    cluster.patch('services', 'ferry', { spec: { ports: [{ port, targetPort }] } });

export const solution = setPorts(8080, 3000);

/** The Service reaches the Pods, but no longer exposes the port that `passenger` calls. */
export const nearMiss = setPorts(3000, 3000);
