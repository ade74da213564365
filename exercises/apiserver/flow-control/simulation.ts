import { seededRandom } from 'course/kit';
import { msg, type Simulation } from '#simulation';
import { FloodWorld, type FlowControlPart } from './simulation/flood-world.ts';

/** Shows three clients sharing three seats, and lets the user start a flood. */
export const simulation: Simulation<FlowControlPart> = {
  title: msg('A flood at the apiserver'),
  about: msg(
    'A node, a shop and a crawler share three seats. Start the flood and see how long the node and the shop wait. Then swap in a first-come queue.',
  ),
  begin: (part, seed) => new FloodWorld(part, seededRandom(seed)),
};
