import { editPods } from '../engine/testing/edit-pods.ts';
import type { Play } from '../engine/testing/play.ts';

const volumeMounts = ['shelf', 'patterns'].map((name) => ({ name, mountPath: `/${name}` }));

export const solution: Play = editPods(({ initContainers: [loom] = [] }) => ({
  initContainers: [{ ...loom, volumeMounts }],
}));

/** The web server starts, and has no page. */
export const nearMiss: Play = editPods(() => ({ initContainers: null }));
