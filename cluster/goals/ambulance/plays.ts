import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = (cluster) =>
  cluster.patch('flowschemas', 'ambulance-calls', { spec: { matchingPrecedence: 1500 } });

/** This moves `statistics` to the urgent priority level too. */
export const nearMiss: GoalAttempt = (cluster) =>
  cluster.patch('flowschemas', 'ambulance-office', {
    spec: { priorityLevelConfiguration: { name: 'ambulance-urgent' } },
  });
