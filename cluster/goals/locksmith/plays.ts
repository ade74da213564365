import { editContainer, editPods } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = editPods(() => ({ securityContext: { runAsUser: 1000 } }));

/** The Pod keeps `runAsNonRoot`, but the container's setting overrides it. */
export const nearMiss: GoalAttempt = editContainer({ securityContext: { runAsNonRoot: false } });
