import { msg, type Simulation } from '#simulation';
import type { ChooseNode } from './simulation/place-pods.ts';
import { SchedulerWorld } from './simulation/scheduler-world.ts';

/** The exports of the exercise's module. */
interface WarmUpPart {
  readonly chooseNode: ChooseNode;
}

/**
 * Starts with six scheduled Pods, and shows what `chooseNode` does as Pods and nodes come and go.
 */
export const simulation: Simulation<WarmUpPart> = {
  title: msg('Schedule your first Pod'),
  about: msg('chooseNode has already placed six Pods. Step through to see how it handles changes.'),
  begin: ({ chooseNode }, seed) => new SchedulerWorld(chooseNode, seed),
};
