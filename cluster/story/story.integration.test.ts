import { readFileSync } from 'node:fs';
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
import { nightly, splitCases } from '../../test/support/nightly.ts';
import { getStoryOwner } from './story-owner.ts';

const harness = new SimulationHarness();
const story = getStoryOwner(courseRoot);
const goldenFile = join(import.meta.dirname, 'golden', 'story.txt');

/** Plays the story from start to finish. */
async function playToEnd(simulator: Simulator, seed: number): Promise<SimulationFrame[]> {
  const frames = await simulator.begin(seed, steps(150));
  while (frames.at(-1)!.over === null) frames.push(...(await simulator.applyInputs(steps(50))));
  return frames;
}

/** Formats the frames as numbered sentences under chapter headings. */
function formatNarration(frames: readonly SimulationFrame[]): string {
  let number = 0;
  return frames
    .flatMap(({ chapter, sentences }, index) => [
      ...(chapter === frames[index - 1]?.chapter ? [] : ['', chapter ?? '', '']),
      ...sentences.map((sentence) => `${++number}. ${sentence}`),
    ])
    .join('\n')
    .trim();
}

describe('the story of a cluster', () => {
  it('matches the golden narration', async () => {
    const frames = await playToEnd(await harness.open(story), 1);
    expect(frames.at(-1)!.failed).toBe(false);
    await expect(`${formatNarration(frames)}\n`).toMatchFileSnapshot(goldenFile);
  });

  it('requests Pods in its first step and shows them on nodes a few steps later', async () => {
    const frames = await (await harness.open(story)).begin(1, steps(6));
    const pictures = frames.map(({ cluster }) => cluster!);
    expect(pictures[1]!.call).toEqual({
      from: 'you',
      to: 'apiserver',
      label: 'create a Deployment',
    });
    expect(pictures.map(({ waiting }) => waiting.length)).toEqual([0, 0, 0, 0, 3, 3, 0]);
    expect(pictures[6]!.nodes.flatMap(({ pods }) => pods)).toHaveLength(3);
  });

  // The golden narration has the first seed's ending.
  for (const [seed, tier] of splitCases(Array.from({ length: 49 }, (_, index) => index + 2)))
    it(`ends the same way regardless of message timing, with seed ${seed}`, tier, async () => {
      const lastFrame = (await playToEnd(await harness.open(story), seed)).at(-1)!;
      const golden = readFileSync(goldenFile, 'utf8').replace(/^\d+\. /gm, '');
      const { sentences } = lastFrame;
      expect(lastFrame.failed).toBe(false);
      expect(sentences).toEqual(golden.trim().split('\n').slice(-sentences.length));
    });

  it.each(styles)(
    'has the same narration with solutions whose results have %s',
    nightly,
    async (style) => {
      const references = await harness.open(story);
      const expected = getSentences(await playToEnd(references, 3));
      const restyled = Object.fromEntries(
        references.parts.map((id) => [id, restyle(getExercise(id), style)]),
      );
      expect(getSentences(await playToEnd(await harness.open(story, restyled), 3))).toEqual(
        expected,
      );
    },
  );

  it('fits its picture size and replays deterministically', nightly, async () => {
    expect(await checkSimulationPlayback(story, readCatalog(courseRoot))).toEqual([]);
  });
});
