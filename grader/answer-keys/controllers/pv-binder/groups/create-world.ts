import { VolumeBinder } from '#exercise/controllers/pv-binder';
import { type InitialState, World } from '../world.ts';

/** Creates a simulated cluster that runs the learner's volume binder. */
export const createWorld = (initialState: InitialState) => new World(VolumeBinder, initialState);
