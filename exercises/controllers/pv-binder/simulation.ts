import { msg, type Simulation } from '#simulation';
import type { VolumePart } from './simulation/part.ts';
import { VolumeWorld } from './simulation/volume-world.ts';

/** Shows a volume binder that crashes after every write. */
export const simulation: Simulation<VolumePart> = {
  title: msg('The controller that always crashes'),
  about: msg(
    'In each step, the controller makes one write and crashes. A new one then starts, remembering nothing. Create and delete claims at the worst moments you can find. Does a claim ever lose its volume, or do two claims get the same one? In the picture, a one-way arrow is a half-written binding.',
  ),
  begin: (part, seed) => new VolumeWorld(part, seed),
};
