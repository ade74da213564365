import { ReplicaSetController } from '../reference.ts';
import type { Beginning } from '../scene.ts';
import { World } from '../world.ts';

/** A world in which the reference's controller uses what the kit gives. */
export const world = (beginning: Beginning) => new World(ReplicaSetController, beginning);
