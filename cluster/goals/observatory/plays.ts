import { editPods } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const setCameraRequest = (amount: string): GoalAttempt =>
  editPods(({ containers: [camera, tracker] }) => ({
    containers: [{ ...camera, resources: { requests: { 'ephemeral-storage': amount } } }, tracker],
  }));

export const solution = setCameraRequest('26260Mi');

/** Subtracts the neighbor's limit instead of its request. */
export const nearMiss = setCameraRequest('19760Mi');

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /33200Mi, node-1 with 27460Mi left\) → Unschedulable\w*: Insufficient ephemeral-storage$/,
  /27460Mi, node-1 with 27460Mi left\) → Success$/,
];
