import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = async (_, harness) => harness.restore('tuesday.db');

/** This snapshot restores the objects, but lacks the last entry. */
export const nearMiss: GoalAttempt = async (_, harness) => harness.restore('monday.db');
