import { VolumeBinder } from '#exercise/controllers/pv-binder';
import { type InitialState, World } from '../world.ts';

/** A world with the graded controller in it. */
export const world = (beginning: InitialState) => new World(VolumeBinder, beginning);
