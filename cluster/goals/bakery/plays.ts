import { editContainer } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = editContainer({ image: 'web:1' });

/** Replaces the image with another one that doesn't exist. */
export const nearMiss: GoalAttempt = editContainer({ image: 'wepp:1' });
