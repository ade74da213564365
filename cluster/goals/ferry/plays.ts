import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const setPorts =
  (port: number, targetPort: number): GoalAttempt =>
  (cluster) =>
    cluster.patch('services', 'ferry', { spec: { ports: [{ port, targetPort }] } });

export const solution = setPorts(8080, 3000);

/** The Service reaches the Pods, but no longer exposes the port that `passenger` calls. */
export const nearMiss = setPorts(3000, 3000);

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /ferry:8080 to ferry-\S+:8080, ferry-\S+:8080$/,
  /ferry:8080 to ferry-\S+:3000, ferry-\S+:3000$/,
];
