import { editContainer } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const setMemoryRequest = (memory: string): GoalAttempt =>
  editContainer({ resources: { requests: { memory } } });

export const solution = setMemoryRequest('64Mi');

/** The Pod is scheduled, but the node reserves no memory for it. */
export const nearMiss = setMemoryRequest('0');
