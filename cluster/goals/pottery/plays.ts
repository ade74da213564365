import { editContainer } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = editContainer({
  env: [{ name: 'GLAZE_COLOR', value: 'blue' }],
});

/** The container keeps running because it does nothing. */
export const nearMiss: GoalAttempt = editContainer({ command: ['sleep', '3600'] });
