import { editContainer } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = editContainer({ resources: { limits: { memory: '256Mi' } } });

/** The container runs, but without a limit it can use all of the node's memory. */
export const nearMiss: GoalAttempt = editContainer({ resources: {} });
