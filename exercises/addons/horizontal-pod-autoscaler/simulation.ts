import { msg, type Simulation } from '#simulation';
import { type AutoscalerPart, LoadWorld } from './simulation/load-world.ts';

/** Shows an autoscaler resizing a Deployment as its load changes. */
export const simulation: Simulation<AutoscalerPart> = {
  title: msg('Autoscaling a changing load'),
  about: msg(
    'Each step is 15 seconds and one autoscaler round. Each Pod has one core and should use half of it. Pods are removed only after a minute of not being needed. Double the load, stop it, or stop the metrics server. When are Pods added and removed?',
  ),
  begin: (part, seed) => new LoadWorld(part, seed),
};
