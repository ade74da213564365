import { msg, type Simulation } from '#simulation';
import { ElectionWorld } from './simulation/election-world.ts';
import type { ElectorPart } from './simulation/replica.ts';

/** Puts two replicas of a controller through the same failures, with and without an election. */
export const simulation: Simulation<ElectorPart> = {
  title: msg('Two controllers, one Lease'),
  about: msg(
    'Each step takes 2 seconds and adds a volume that needs one cloud disk. The replicas a and b look for missing disks in one step, and create them in the next. Your choices affect both copies of the cluster.',
  ),
  begin: (part) => new ElectionWorld(part),
};
