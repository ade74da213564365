import type { Play } from '../engine/testing/play.ts';

export const solution: Play = (cluster) =>
  cluster.patch('deployments', 'alarm', {
    spec: { template: { spec: { priorityClassName: 'system-node-critical' } } },
  });

/** The alarm gets its place, but only because the parade fits on no node any more. */
export const nearMiss: Play = (cluster) =>
  cluster.patch('daemonsets', 'parade', {
    spec: { template: { spec: { nodeSelector: { street: 'none' } } } },
  });
