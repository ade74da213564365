import { getStoryOwner } from '../../../cluster/index.ts';
import type { Exercise } from '../../../exercises/index.ts';
import {
  courseRoot,
  openSimulation,
  type SimulationFrame,
  type SimulationInput,
} from '../../../grader/index.ts';

/** Selects whose code runs in the story, a simulation of a whole cluster. */
export interface StoryConfig {
  readonly catalog: readonly Exercise[];
  /**
   * The exercises that use the learner's file under `root`. All others use the reference solutions.
   */
  readonly own: readonly string[];
  readonly root: string | null;
  readonly seed: number;
}

/** The story's title, description and frames. */
export interface PlayedStory {
  readonly title: string;
  readonly about: string;
  readonly frames: readonly SimulationFrame[];
}

const stepBatch: SimulationInput[] = Array.from({ length: 5 }, () => ({ do: 'step' }));

/**
 * Runs the story to its end, or until `chapters` chapters have finished. Throws MissingPartError.
 */
export async function playStory(
  { catalog, own, root, seed }: StoryConfig,
  chapters = Number.POSITIVE_INFINITY,
): Promise<PlayedStory> {
  const simulator = await openSimulation({
    owner: getStoryOwner(courseRoot),
    catalog,
    ...(root !== null && own.length > 0 && { own: { root, exercises: own } }),
  });
  try {
    const { title, about } = simulator;
    const frames = await simulator.begin(seed, stepBatch);
    while (frames.at(-1)!.over === null && countChapters(frames) <= chapters)
      frames.push(...(await simulator.applyInputs(stepBatch)));
    return { title, about, frames };
  } finally {
    await simulator.close();
  }
}

/** Counts the chapters that have started in these frames. */
export function countChapters(frames: readonly SimulationFrame[]): number {
  return new Set(frames.map(({ chapter }) => chapter)).size;
}
