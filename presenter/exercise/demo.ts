import { type Exercise, storyId } from '../../exercises/index.ts';
import { exerciseWithChallenges } from '../simulation/challenges.ts';

/**
 * What shows an exercise's file at work. `challenges` is a simulation that has some, and `commands`
 * are the `try` blocks of its lesson.
 */
export type Demo = 'scene' | 'simulation' | 'challenges' | 'commands' | 'none';

/**
 * Picks what to offer after a pass. `partsOf` returns the exercises that a simulation runs. A custom
 * exercise may borrow a simulation or a lesson, but neither of those runs its file.
 */
export function chooseDemo(
  { id, hasScene, simulation }: Pick<Exercise, 'id' | 'hasScene' | 'simulation'>,
  partsOf: (simulation: string) => readonly string[],
): Demo {
  if (hasScene) return 'scene';
  if (id === exerciseWithChallenges) return 'challenges';
  if (simulation !== null && partsOf(simulation).includes(id)) return 'simulation';
  // The story runs the same parts as the live cluster.
  return partsOf(storyId).includes(id) ? 'commands' : 'none';
}
