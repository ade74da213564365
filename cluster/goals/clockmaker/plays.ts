import { editContainer } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const setLivenessProbe = (path: string, failureThreshold: number): GoalAttempt =>
  editContainer({
    livenessProbe: { httpGet: { path, port: 80 }, periodSeconds: 2, failureThreshold },
  });

export const solution = setLivenessProbe('/', 2);

/** A higher failure threshold only delays the restarts. */
export const nearMiss = setLivenessProbe('/healthz', 8);
