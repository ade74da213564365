import type { Simulation } from '#simulation';
import type { ChooseNode } from './simulation/place-pods.ts';
import { SchedulerWorld } from './simulation/scheduler-world.ts';

/** What the exercise's file exports. */
interface WarmUpPart {
  readonly chooseNode: ChooseNode;
}

/** Six Pods that the function has placed already, and what it does when Pods and nodes come and go. */
export const simulation: Simulation<WarmUpPart> = {
  title: 'Schedule your first Pod',
  about: 'chooseNode has already placed six Pods. Step through to see how it handles changes.',
  begin: ({ chooseNode }, seed) => new SchedulerWorld(chooseNode, seed),
};
