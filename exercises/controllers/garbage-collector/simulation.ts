import { msg, type Simulation } from '#simulation';
import { type GarbagePart, GarbageWorld } from './simulation/garbage-world.ts';

/**
 * Shows cascading deletion with two Deployments and their dependents. The kubelet and a colleague
 * are simulated.
 */
export const simulation: Simulation<GarbagePart> = {
  title: msg('Cascading deletion'),
  about: msg(
    'In each step, the garbage collector checks objects until it changes something. Its queue is shown below the objects. Delete the Deployment shop in one of three ways and see what follows. If you do nothing, a colleague deletes it.',
  ),
  begin: (part, seed) => new GarbageWorld(part, seed),
};
