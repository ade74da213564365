import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { checkSimulationPlayback } from '../../grader/author/check-simulation.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { restyle, styles } from '../../grader/engine/testing/restyle.ts';
import type { SimulationFrame } from '../../grader/simulation/simulation-frame.ts';
import type { Simulator } from '../../grader/simulation/simulator.ts';
import {
  getExercise,
  getSentences,
  SimulationHarness,
  steps,
} from '../../grader/simulation/testing/simulation-harness.ts';
import { nightly } from '../../test/support/nightly.ts';
import { storyOf } from './story-home.ts';

const stage = new SimulationHarness();
const story = storyOf(courseRoot);

/** The story from its beginning to its end. */
async function playWhole(played: Simulator, seed: number): Promise<SimulationFrame[]> {
  const moments = await played.begin(seed, steps(150));
  while (moments.at(-1)!.over === null) moments.push(...(await played.give(steps(50))));
  return moments;
}

/** Numbered sentences under the chapters. */
function text(moments: readonly SimulationFrame[]): string {
  let number = 0;
  return moments
    .flatMap(({ chapter, sentences }, index) => [
      ...(chapter === moments[index - 1]?.chapter ? [] : ['', chapter ?? '', '']),
      ...sentences.map((sentence) => `${++number}. ${sentence}`),
    ])
    .join('\n')
    .trim();
}

describe('the story of a cluster', () => {
  it('reads well', async () => {
    const moments = await playWhole(await stage.open(story), 1);
    expect(moments.at(-1)!.failed).toBe(false);
    await expect(`${text(moments)}\n`).toMatchFileSnapshot(
      join(import.meta.dirname, 'golden', 'story.txt'),
    );
  });

  it('asks for Pods in its first step, and shows them on nodes a few steps later', async () => {
    const moments = await (await stage.open(story)).begin(1, steps(6));
    const pictures = moments.map(({ cluster }) => cluster!);
    expect(pictures[1]!.call).toEqual({
      from: 'you',
      to: 'apiserver',
      label: 'create a Deployment',
    });
    expect(pictures.map(({ waiting }) => waiting.length)).toEqual([0, 0, 0, 0, 3, 3, 0]);
    expect(pictures[6]!.nodes.flatMap(({ pods }) => pods)).toHaveLength(3);
  });

  for (const [count, tier] of [
    [2, {}],
    [50, { ...nightly, timeout: 1_200_000 }],
  ] as const)
    it(`ends in the same way however late messages are, with ${count} seeds`, tier, async () => {
      const played = await stage.open(story);
      const ends = new Map<string, number[]>();
      const seeds = Array.from({ length: count }, (_, index) => index + 1);
      for (const seed of seeds) {
        const end = getSentences((await playWhole(played, seed)).slice(-1)).join(' ');
        ends.set(end, [...(ends.get(end) ?? []), seed]);
      }
      expect([...ends]).toHaveLength(1);
    });

  it.each(styles)('is told the same by files whose results have %s', nightly, async (style) => {
    const references = await stage.open(story);
    const told = getSentences(await playWhole(references, 3));
    const own = Object.fromEntries(
      references.parts.map((id) => [id, restyle(getExercise(id), style)]),
    );
    expect(getSentences(await playWhole(await stage.open(story, own), 3))).toEqual(told);
  });

  it('fits into its picture and is the same when it is played again', nightly, async () => {
    expect(await checkSimulationPlayback(story, readCatalog(courseRoot))).toEqual([]);
  });
});
