import { editContainer } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = editContainer({
  readinessProbe: { httpGet: { path: '/', port: 8080 }, periodSeconds: 1 },
});

/** The Pods become ready only because the probe is gone. */
export const nearMiss: GoalAttempt = editContainer({ readinessProbe: undefined });
