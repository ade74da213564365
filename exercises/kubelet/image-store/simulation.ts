import { seededRandom } from 'course/kit';
import { msg, type Simulation } from '#simulation';
import type { ImagePart } from './simulation/image-node.ts';
import { ImageWorld } from './simulation/image-world.ts';

/**
 * Simulates a registry and two nodes, to show how tags move, layers are shared and a disk fills up.
 */
export const simulation: Simulation<ImagePart> = {
  title: msg('One tag, two nodes'),
  about: msg(
    'The shop is running on node-1, where short jobs are filling the disk with their images. Push a new build under the same tag, start the shop on both nodes, and see which builds run.',
  ),
  begin: (part, seed) => new ImageWorld(part, seededRandom(seed)),
};
