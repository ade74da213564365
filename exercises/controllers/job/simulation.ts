import { msg, type Simulation } from '#simulation';
import { type JobPart, JobWorld } from './simulation/job-world.ts';

/**
 * Shows a Job controller that makes one write per step, so that the user can interrupt it between
 * any two writes.
 */
export const simulation: Simulation<JobPart> = {
  title: msg('A Job that counts its Pods'),
  about: msg(
    'In each step, 2 seconds pass and the controller makes at most one write. Some Pods succeed and some fail. Delete the finished Pods or crash the controller at the worst moment you can find. Is each Pod still counted once?',
  ),
  begin: (part, seed) => new JobWorld(part, seed),
};
