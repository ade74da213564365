import { editContainer } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const setMemoryRequest = (memory: string): GoalAttempt =>
  editContainer({ resources: { requests: { memory } } });

export const solution = setMemoryRequest('64Mi');

/** The Pod is scheduled, but the node reserves no memory for it. */
export const nearMiss = setMemoryRequest('0');

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /requests 64Gi, node-\d\) → Unschedulable\w*: Insufficient memory$/,
  /64Mi.* → Success$/,
];
