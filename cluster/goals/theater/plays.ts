import { editContainer } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = editContainer({ image: 'web:1' });

/** This version works, but the task asks for a rollback to version 1. */
export const nearMiss: GoalAttempt = editContainer({ image: 'web:2' });
