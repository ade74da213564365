import { describe, expect, it } from 'vitest';
import type { SimulationInput } from './simulation-frame.ts';
import {
  getSentences,
  readReference,
  SimulationHarness,
  steps,
} from './testing/simulation-harness.ts';

const harness = new SimulationHarness();
const id = 'controllers/statefulset';
const choose = (choice: string): SimulationInput => ({ do: 'choose', id: choice });

describe('the StatefulSet simulation', () => {
  it("doesn't replace a Pod on an unreachable node until the node is back, and keeps its disk", async () => {
    const simulator = await harness.open(id);
    await simulator.begin(1, steps(4));
    const whileUnreachable = getSentences(
      await simulator.applyInputs([choose('cut'), choose('delete-1'), ...steps(9)]),
    );
    expect(whileUnreachable).not.toContainEqual(expect.stringMatching(/creates db-1/));
    const afterRejoin = getSentences(await simulator.applyInputs([choose('join'), ...steps(2)]));
    expect(afterRejoin).toContain('The controller creates db-1 with image v1.');
    expect(afterRejoin).toContain('db-1 is ready. It finds 12 rows on its disk.');
  });

  it("plays the same with the learner's functions as with the reference", async () => {
    const inputs = [...steps(4), choose('image'), ...steps(7), choose('fewer'), ...steps(2)];
    const expected = await (await harness.open(id)).begin(3, inputs);
    const learnerVersion = await harness.open(id, { [id]: readReference(id) });
    expect(await learnerVersion.begin(3, inputs)).toEqual(expected);
  });
});
