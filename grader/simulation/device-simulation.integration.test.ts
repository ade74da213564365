import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../course-root.ts';
import {
  expectInOrder,
  getSentences,
  readReference,
  SimulationHarness,
  steps,
} from './testing/simulation-harness.ts';

const harness = new SimulationHarness();
const exercise = readCatalog(courseRoot).find(({ id }) => id === 'scheduler/device-allocation')!;

it('the device allocation simulation matches its lesson', async () => {
  const simulator = await harness.open(exercise);
  expectInOrder(
    getSentences(await simulator.begin(2, [...steps(4), { do: 'choose', id: 'delete' }])),
    /Greedy: train waits, because after gpu-3/,
    /Backtracking: train gets gpu-4 and gpu-5/,
    /Backtracking: render waits, because the 3 free GPUs are split/,
    /Backtracking: render gets/,
  );
});

it("it says so when the learner's allocator misses an allocation", async () => {
  const greedy = readReference(exercise.id).replace('if (found) return', 'return');
  const simulator = await harness.open(exercise, { [exercise.id]: greedy });
  expect(getSentences(await simulator.begin(1, steps(3))).at(-1)).toBe(
    'Backtracking: train waits, because allocate missed a valid allocation.',
  );
});
