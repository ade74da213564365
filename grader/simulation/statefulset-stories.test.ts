import { describe, expect, it } from 'vitest';
import type { SimulationInput } from './simulation-frame.ts';
import { reference, Stage, sentencesOf, steps } from './testing/stage.ts';

const stage = new Stage();
const id = 'controllers/statefulset';
const choose = (choice: string): SimulationInput => ({ do: 'choose', id: choice });

describe('the StatefulSet’s simulation', () => {
  it('a Pod on a silent node has no successor until the node is back, and its disk stays', async () => {
    const played = await stage.open(id);
    await played.begin(1, steps(4));
    const away = sentencesOf(await played.send([choose('cut'), choose('delete-1'), ...steps(9)]));
    expect(away).not.toContainEqual(expect.stringMatching(/creates db-1/));
    const back = sentencesOf(await played.send([choose('join'), ...steps(2)]));
    expect(back).toContain('The controller creates db-1 with image v1.');
    expect(back).toContain('db-1 is ready. It finds 12 rows on its disk.');
  });

  it('goes with the learner’s functions as with the reference', async () => {
    const inputs = [...steps(4), choose('image'), ...steps(7), choose('fewer'), ...steps(2)];
    const references = await (await stage.open(id)).begin(3, inputs);
    const own = await stage.open(id, { [id]: reference(id) });
    expect(await own.begin(3, inputs)).toEqual(references);
  });
});
