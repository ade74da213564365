import { describe, expect, it } from 'vitest';
import type { SimulationInput } from './simulation-frame.ts';
import {
  getSentences,
  readReference,
  SimulationHarness,
  steps,
} from './testing/simulation-harness.ts';

const harness = new SimulationHarness();
const id = 'controllers/operator';
const choose = (choice: string): SimulationInput => ({ do: 'choose', id: choice });
const deleteWhileDown = [...steps(4), choose('power'), choose('delete-website'), ...steps(2)];

describe('the operator simulation', () => {
  it('keeps a deleted Website until the operator is back', async () => {
    const simulator = await harness.open(id);
    const down = getSentences(await simulator.begin(1, deleteWhileDown));
    expect(down).toContain('You delete the Website. A finalizer keeps it around.');
    const back = getSentences(await simulator.applyInputs([choose('power'), ...steps(2)]));
    expect(back).toContain('The operator changes ConfigMap kube-public/websites (keys: none).');
    expect(back).toContain(
      'The garbage collector deletes Service shop/blog, because its owner is gone.',
    );
  });

  it("plays the same with the learner's operator as with the reference", async () => {
    const inputs = [choose('crash'), ...steps(1), choose('power'), ...deleteWhileDown];
    const expected = await (await harness.open(id)).begin(1, inputs);
    const learnerVersion = await harness.open(id, { [id]: readReference(id) });
    expect(await learnerVersion.begin(1, inputs)).toEqual(expected);
  });
});
