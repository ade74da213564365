import { seededRandom } from 'course/kit';
import { assert, beforeAll, describe, expect, it } from 'vitest';
import { maxWidth } from '#simulation';
import { readMessages } from '../../content/index.ts';
import { listLessonSimulations, readCatalog, storyId } from '../../exercises/index.ts';
import { courseRoot, type SimulationFrame } from '../../grader/index.ts';
import { markup } from '../../text/index.ts';
import type { MessageCatalog } from '../../text/messages.ts';
import { frameMarkup } from '../picture/frame-markup.ts';
import { prepareSimulation } from './build.ts';
import type { ReferenceSimulation } from './reference-simulation.ts';
import { createReferenceRunner } from './worker/reference-runner.ts';

/** A picture is about 330 px wide on a phone, which fits this many characters of an 11 px font. */
const phoneColumns = 49;
const catalog = readCatalog(courseRoot);
const owners = [
  ...catalog.filter(({ id, simulation }) => simulation === id),
  ...listLessonSimulations(courseRoot),
  { id: storyId },
];
const simulations = new Map(
  await Promise.all(
    owners.map(async ({ id }) => [id, await prepareSimulation(id, catalog)] as const),
  ),
);
const chinese = readMessages(courseRoot, 'zh-CN');

/** Plays the start of a run, with a random choice after every two steps. */
function play({ code, parts }: ReferenceSimulation, messages?: MessageCatalog): SimulationFrame[] {
  const runner = createReferenceRunner();
  const random = seededRandom(1);
  const frames: SimulationFrame[] = [];
  let result = runner.execute({
    begin: { simulation: code, parts, seed: 1, messages },
    inputs: [],
  });
  for (let turn = 0; turn < 30; turn++) {
    assert(result.type === 'frames');
    frames.push(result.frames[0]!);
    const { choices, over } = result.frames[0]!;
    if (over !== null) break;
    const choice = turn % 3 === 2 && choices.length > 0 && choices[random.intn(choices.length)];
    result = runner.execute({
      inputs: [choice ? { do: 'choose', id: choice.id } : { do: 'step' }],
    });
  }
  return frames;
}

/** Lists the targets of available choices that name no item in any of the frames. */
function findMissingTargets(frames: readonly SimulationFrame[]): string[] {
  const html = frames.map((frame) => frameMarkup(frame).text).join('');
  const available = frames.flatMap(({ choices }) => choices).filter(({ why }) => !why);
  const targets = new Set(available.flatMap(({ target }) => target ?? []));
  return [...targets].filter((target) => !html.includes(markup`data-name="${target}"`.text));
}

describe.each([...simulations])('%s', (_, { asset }) => {
  let frames: SimulationFrame[];
  beforeAll(() => {
    frames = play(asset);
  });

  it('is drawn, or its character art fits a phone', () => {
    for (const { picture, cluster, panels } of frames) {
      if (!cluster && !panels) expect(maxWidth(picture)).toBeLessThanOrEqual(phoneColumns);
    }
  });

  it("draws the item that a choice's target names, in English and in Chinese", () => {
    expect(findMissingTargets(frames)).toEqual([]);
    expect(findMissingTargets(play(asset, chinese))).toEqual([]);
  });
});

it('notices a target that is spelled differently from its item', () => {
  const [first] = play(simulations.get('etcd/raft-log-replication')!.asset);
  const choices = first!.choices.map((choice) =>
    choice.target === '2' ? { ...choice, target: 'node 2' } : choice,
  );
  expect(findMissingTargets([{ ...first!, choices }])).toEqual(['node 2']);
});
