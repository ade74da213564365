import { editContainer } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = editContainer({
  env: [{ name: 'GLAZE_COLOR', value: 'blue' }],
});

/** The container stops crashing only because it no longer does anything. */
export const nearMiss: GoalAttempt = editContainer({ command: ['sleep', '3600'] });
