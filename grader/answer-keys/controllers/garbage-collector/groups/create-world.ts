import { GarbageCollector } from '#exercise/controllers/garbage-collector';
import type { ObjectSpec } from '../objects.ts';
import { World } from '../world.ts';

/** Creates a simulated cluster that runs the learner's garbage collector. */
export const createWorld = (objects: Readonly<Record<string, ObjectSpec>>) =>
  new World(GarbageCollector, objects);
