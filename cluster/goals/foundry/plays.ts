import { editContainer } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = editContainer({ resources: { limits: { memory: '256Mi' } } });

/** The furnace runs, and can take all memory of its node. */
export const nearMiss: GoalAttempt = editContainer({ resources: {} });
