import { editPods } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = editPods(() => ({
  nodeSelector: { 'kubernetes.io/hostname': 'node-1' },
}));

/** The Pods start on the right node, but it's only a preference. */
export const nearMiss: GoalAttempt = editPods(() => {
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['node-1'] }];
  const preferred = [{ weight: 100, preference: { matchExpressions } }];
  return {
    nodeSelector: { 'kubernetes.io/hostname': null, 'kubernetes.io/os': 'linux' },
    affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: preferred } },
  };
});
