import { describe, expect, it } from 'vitest';
import type { Input } from './moment.ts';
import { reference, Stage, sentencesOf, steps } from './testing/stage.ts';

const stage = new Stage();
const id = 'controllers/operator';
const choose = (choice: string): Input => ({ do: 'choose', id: choice });
const deleteWhileDown = [...steps(4), choose('power'), choose('delete-website'), ...steps(2)];

describe('the operator’s simulation', () => {
  it('a deleted Website waits for an operator that is down', async () => {
    const played = await stage.open(id);
    const down = sentencesOf(await played.begin(1, deleteWhileDown));
    expect(down).toContain('You delete the Website. A finalizer keeps it around.');
    const back = sentencesOf(await played.give([choose('power'), ...steps(2)]));
    expect(back).toContain('The operator changes ConfigMap kube-public/websites (keys: none).');
    expect(back).toContain(
      'The garbage collector deletes Service shop/blog, because its owner is gone.',
    );
  });

  it('goes with the learner’s operator as with the reference', async () => {
    const inputs = [choose('crash'), ...steps(1), choose('power'), ...deleteWhileDown];
    const references = await (await stage.open(id)).begin(1, inputs);
    const own = await stage.open(id, { [id]: reference(id) });
    expect(await own.begin(1, inputs)).toEqual(references);
  });
});
