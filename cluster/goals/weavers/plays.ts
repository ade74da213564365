import { editPods } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const volumeMounts = ['shelf', 'patterns'].map((name) => ({ name, mountPath: `/${name}` }));

export const solution: GoalAttempt = editPods(({ initContainers: [loom] = [] }) => ({
  initContainers: [{ ...loom, volumeMounts }],
}));

/** The web server starts, but has no page to serve. */
export const nearMiss: GoalAttempt = editPods(() => ({ initContainers: null }));
