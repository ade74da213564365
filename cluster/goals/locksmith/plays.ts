import { editContainer, editPods } from '../engine/testing/edit-pods.ts';
import type { Play } from '../engine/testing/play.ts';

export const solution: Play = editPods(() => ({ securityContext: { runAsUser: 1000 } }));

/** The Pod keeps its setting, but that of the container wins. */
export const nearMiss: Play = editContainer({ securityContext: { runAsNonRoot: false } });
