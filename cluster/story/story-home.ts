import { join } from 'node:path';
import type { SimulationOwner } from '../../exercises/index.ts';

/** The id of the simulation that belongs to no exercise: the whole cluster, made of the parts of them all. */
export const storyId = 'course/story';

/** Where the story lies below `root` (the course's own folder). */
export function storyOf(root: string): SimulationOwner {
  return { id: storyId, dir: join(root, 'cluster', 'story') };
}
