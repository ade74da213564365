import { editContainer, editPods } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = editPods(({ containers: [press] }) => ({
  volumes: [{ name: 'drafts', emptyDir: {} }],
  containers: [{ ...press, volumeMounts: [{ name: 'drafts', mountPath: '/tmp' }] }],
}));

/** The script can write its draft, but also any other file. */
export const nearMiss: GoalAttempt = editContainer({ securityContext: {} });
