import { getStoryOwner } from '../../../cluster/index.ts';
import type { Exercise } from '../../../exercises/index.ts';
import {
  courseRoot,
  openSimulation,
  type SimulationFrame,
  type SimulationInput,
} from '../../../grader/index.ts';

/** With whose parts the story is played. */
export interface StoryCast {
  readonly catalog: readonly Exercise[];
  /** Exercises whose file below `root` plays its part; references play all others. */
  readonly own: readonly string[];
  readonly root: string | null;
  readonly seed: number;
}

/** The story's title, and its moments. */
export interface PlayedStory {
  readonly title: string;
  readonly about: string;
  readonly moments: readonly SimulationFrame[];
}

const stepsAtOnce: SimulationInput[] = Array.from({ length: 5 }, () => ({ do: 'step' }));

/** Plays the story to its end, or until so many chapters are over. Throws PartMissing. */
export async function playStory(
  { catalog, own, root, seed }: StoryCast,
  chapters = Number.POSITIVE_INFINITY,
): Promise<PlayedStory> {
  const player = await openSimulation({
    owner: getStoryOwner(courseRoot),
    catalog,
    ...(root !== null && own.length > 0 && { own: { root, exercises: own } }),
  });
  try {
    const { title, about } = player;
    const moments = await player.begin(seed, stepsAtOnce);
    while (moments.at(-1)!.over === null && countChapters(moments) <= chapters)
      moments.push(...(await player.give(stepsAtOnce)));
    return { title, about, moments };
  } finally {
    await player.close();
  }
}

/** How many chapters have begun in these moments. */
export function countChapters(moments: readonly SimulationFrame[]): number {
  return new Set(moments.map(({ chapter }) => chapter)).size;
}
