import { msg, type Simulation } from '#simulation';
import { type ReplicaSetPart, ReplicaSetWorld } from './simulation/replicaset-world.ts';

/** Shows the ReplicaSet controller working from a cache that lags behind the apiserver. */
export const simulation: Simulation<ReplicaSetPart> = {
  title: msg('Keeping the right number of Pods'),
  about: msg(
    "In each step, one change reaches the controller's cache, and the controller counts the Pods there. Delete a Pod or change its label. Then scale up, with and without expectations.",
  ),
  begin: (part, seed) => new ReplicaSetWorld(part, seed),
};
