import { editContainer, editPods } from '../engine/testing/edit-pods.ts';
import type { Play } from '../engine/testing/play.ts';

export const solution: Play = editPods(({ containers: [press] }) => ({
  volumes: [{ name: 'drafts', emptyDir: {} }],
  containers: [{ ...press, volumeMounts: [{ name: 'drafts', mountPath: '/tmp' }] }],
}));

/** The script can write its draft, and any other file. */
export const nearMiss: Play = editContainer({ securityContext: {} });
