import { join } from 'node:path';
import type { SimulationOwner } from '../../exercises/index.ts';

/** The ID of the story, a simulation of the whole cluster that belongs to no single exercise. */
export const storyId = 'course/story';

/** Returns the story's ID and directory. `root` is the course's own directory. */
export function getStoryOwner(root: string): SimulationOwner {
  return { id: storyId, dir: join(root, 'cluster', 'story') };
}
