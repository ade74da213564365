import { msg, type Simulation } from '#simulation';
import { type ResourcesPart, ResourcesWorld } from './simulation/resources-world.ts';

/** Simulates three nodes filling up under a scheduler that considers only resource requests. */
export const simulation: Simulation<ResourcesPart> = {
  title: msg('Finding a node with room'),
  about: msg(
    'At each step, the scheduler finds a node for the next Pod. It rejects nodes with no room and scores the rest. Keep going until a Pod has to wait, then help it out.',
  ),
  begin: (part, seed) => new ResourcesWorld(part, seed),
};
