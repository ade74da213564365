import type { Play } from '../engine/testing/play.ts';

export const solution: Play = (cluster) =>
  cluster.patch('configmaps', 'aurora', { metadata: { finalizers: null } });

/** To delete it again changes nothing. */
export const nearMiss: Play = (cluster) => cluster.delete('configmaps', 'aurora');
