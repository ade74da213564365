import { getStoryOwner } from '../../../cluster/index.ts';
import {
  courseRoot,
  listSimulationParts,
  MissingPartError,
  openSimulation,
} from '../../../grader/index.ts';
import type { SimulatorPort } from '../../tui/ports.ts';
import type { LearnerDesk } from './learner-desk.ts';

/** Plays simulations for the screens; the player is loaded when the first one opens. */
export function simulatorPort(
  desk: Pick<LearnerDesk, 'course' | 'exercise' | 'path'>,
): SimulatorPort {
  const story = getStoryOwner(courseRoot);
  return {
    parts: listSimulationParts,
    open: async (id, exercises) => {
      try {
        return await openSimulation({
          owner: id === story.id ? story : desk.exercise(id),
          catalog: desk.course.catalog,
          ...(exercises.length > 0 && { own: { root: desk.path, exercises } }),
        });
      } catch (error) {
        if (error instanceof MissingPartError) throw new Error(`${error.message} ${error.fix}`);
        throw error;
      }
    },
  };
}
