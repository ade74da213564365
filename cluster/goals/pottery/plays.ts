import { editContainer } from '../engine/testing/edit-pods.ts';
import type { Play } from '../engine/testing/play.ts';

export const solution: Play = editContainer({ env: [{ name: 'GLAZE_COLOR', value: 'blue' }] });

/** The container keeps running because it does nothing. */
export const nearMiss: Play = editContainer({ command: ['sleep', '3600'] });
