import type { InitialState } from '../describe.ts';
import { ReplicaSetController } from '../reference.ts';
import { World } from '../world.ts';

/**
 * Creates a fake cluster that runs the reference solution's controller. It's for testing the helper
 * code that the exercise provides to learners, which that controller calls.
 */
export const createReferenceWorld = (initialState: InitialState) =>
  new World(ReplicaSetController, initialState);
