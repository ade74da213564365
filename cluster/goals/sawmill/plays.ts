import { editPods } from '../engine/testing/edit-pods.ts';
import type { Play } from '../engine/testing/play.ts';

export const solution: Play = editPods(() => ({
  nodeSelector: { 'kubernetes.io/hostname': 'node-1' },
}));

/** The Pods start on the right node, but they only prefer it. */
export const nearMiss: Play = editPods(() => {
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['node-1'] }];
  const preferred = [{ weight: 100, preference: { matchExpressions } }];
  return {
    nodeSelector: { 'kubernetes.io/hostname': null, 'kubernetes.io/os': 'linux' },
    affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: preferred } },
  };
});
