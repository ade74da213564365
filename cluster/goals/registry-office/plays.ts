import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = async (_, harness) => harness.restore('tuesday.db');

/** The objects are back, but the last entry is not. */
export const nearMiss: GoalAttempt = async (_, harness) => harness.restore('monday.db');
