import { ReplicaSetController } from '../reference.ts';
import type { Beginning } from '../scene.ts';
import { World } from '../world.ts';

/**
 * Creates a fake cluster that runs the reference controller, for testing the provided code it
 * calls.
 */
export const createReferenceWorld = (initialState: Beginning) =>
  new World(ReplicaSetController, initialState);
