import type { Simulation } from '#simulation';
import { LoadWorld, type ScalerPart } from './simulation/load-world.ts';

/** A Deployment under a load that changes, with its autoscaler. */
export const simulation: Simulation<ScalerPart> = {
  title: 'Autoscaling a changing load',
  about:
    'Each step is 15 seconds and one autoscaler round. Each Pod has one core and should use half of it. Pods are removed only after a minute of not being needed. Double the load, stop it, or stop the metrics server. When are Pods added and removed?',
  begin: (part, seed) => new LoadWorld(part, seed),
};
