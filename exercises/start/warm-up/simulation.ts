import { msg, type Simulation } from '#simulation';
import { SchedulerWorld } from './simulation/scheduler-world.ts';

/**
 * Starts with six scheduled Pods, and shows what `chooseNode` does as Pods and nodes come and go.
 */
export const simulation: Simulation<typeof import('#exercise/start/warm-up')> = {
  title: msg('Schedule your first Pod'),
  about: msg('chooseNode has already placed six Pods. Step through to see how it handles changes.'),
  begin: ({ chooseNode }, seed) => new SchedulerWorld(chooseNode, seed),
};
