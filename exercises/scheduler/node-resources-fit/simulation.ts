import type { Simulation } from '#simulation';
import { type ResourcesPart, RoomWorld } from './simulation/room-world.ts';

/** Three nodes that fill up, and a scheduler that looks only at requests. */
export const simulation: Simulation<ResourcesPart> = {
  title: 'A node with room',
  about:
    'In each step, the scheduler looks for a node for the next Pod. It refuses the nodes without room, and gives points to the others. Go on until a Pod must wait, and then help it.',
  begin: (part, seed) => new RoomWorld(part, seed),
};
