import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const onDuty = (duty: string) => ({ metadata: { labels: { duty } } });

export const solution: GoalAttempt = async (cluster, harness) => {
  await cluster.patch('pods', 'lift-b', onDuty('debug'));
  await harness.advanceSeconds(2);
  await cluster.patch('pods', 'spare', onDuty('active'));
};

/** With four ready Pods, the controller deletes one that's needed. */
export const nearMiss: GoalAttempt = async (cluster, harness) => {
  await cluster.patch('pods', 'spare', onDuty('active'));
  await harness.advanceSeconds(2);
  await cluster.patch('pods', 'lift-b', onDuty('debug'));
};

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /releases lift-b, creates lift-\w{5}$/,
  /adopts spare, deletes lift-\w{5}$/,
];
