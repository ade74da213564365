import { editContainer } from '../engine/testing/edit-pods.ts';
import type { Play } from '../engine/testing/play.ts';

const ask = (path: string, failureThreshold: number): Play =>
  editContainer({
    livenessProbe: { httpGet: { path, port: 80 }, periodSeconds: 2, failureThreshold },
  });

export const solution = ask('/', 2);

/** The kubelet has more patience, so the restarts only come later. */
export const nearMiss = ask('/healthz', 8);
