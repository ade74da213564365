import type { InitialState } from '../describe.ts';
import { ReplicaSetController } from '../reference.ts';
import { World } from '../world.ts';

/**
 * Creates a fake cluster that runs the reference controller, for testing the provided code it
 * calls.
 */
export const createReferenceWorld = (initialState: InitialState) =>
  new World(ReplicaSetController, initialState);
