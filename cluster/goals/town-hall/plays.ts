import type { Play } from '../engine/testing/play.ts';

export const solution: Play = (cluster) =>
  cluster.interfere({ do: 'start-component', component: 'scheduler' });

/** These Pods run, but all others still wait. */
export const nearMiss: Play = (cluster) =>
  cluster.patch('deployments', 'desk', { spec: { template: { spec: { nodeName: 'node-1' } } } });
