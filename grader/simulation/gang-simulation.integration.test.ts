import { describe, expect, it } from 'vitest';
import { listLessonSimulations, readCatalog } from '../../exercises/catalog.ts';
import { checkSimulationPlayback } from '../author/check-simulation.ts';
import { courseRoot } from '../course-root.ts';
import {
  expectInOrder,
  getSentences,
  play,
  readReference,
  SimulationHarness,
  steps,
} from './testing/simulation-harness.ts';

const harness = new SimulationHarness();
const owners = listLessonSimulations(courseRoot);
const gangs = owners.find(({ id }) => id === 'scheduler/gang-scheduling')!;

it.each(owners)('$id follows the rules for simulations', async (owner) => {
  expect(await checkSimulationPlayback(owner, readCatalog(courseRoot))).toEqual([]);
});

describe('the gang scheduling simulation matches its lesson', () => {
  it.each([1, 2, 3])('separate Pods deadlock, even with a third node (seed %i)', async (seed) => {
    const simulator = await harness.open(gangs);
    const before = await simulator.begin(seed, steps(5));
    expect(getSentences(before).at(-1)).toMatch(/^Deadlock: llm holds 4 GPUs and ocr holds 4/);
    const after = await simulator.applyInputs([{ do: 'choose', id: 'add-node' }, ...steps(3)]);
    expect(getSentences(after).at(-1)).toMatch(/^Deadlock: llm holds 6 GPUs and ocr holds 6/);
  });

  it('gangs finish in turn, and one that only partly fits holds nothing', async () => {
    const simulator = await harness.open(gangs);
    const narration = await play(simulator, 1, /Deadlock/, 'add-node', 'gangs', /have finished/);
    expectInOrder(narration, /All 4/, /room for 2 of/, /releases its 8/);
    expect(narration.filter((sentence) => sentence.startsWith('All 4'))).toHaveLength(2);
  });

  it("the learner's filter decides what fits", async () => {
    const fit = 'scheduler/node-resources-fit';
    const ignoresGpus = readReference(fit).replace(', ...Object.keys(request)', '');
    const narration = await play(await harness.open(gangs, { [fit]: ignoresGpus }), 1, /finishes/);
    expect(narration.filter((sentence) => sentence.endsWith('bound to node-1.'))).toHaveLength(8);
  });
});
