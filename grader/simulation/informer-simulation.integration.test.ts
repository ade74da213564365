import { describe, expect, it } from 'vitest';
import type { SimulationFrame, SimulationInput } from './simulation-frame.ts';
import {
  getSentences,
  readReference,
  SimulationHarness,
  steps,
} from './testing/simulation-harness.ts';

const harness = new SimulationHarness();
const id = 'controllers/informer-workqueue';
const choose = (...ids: string[]) =>
  ids.map((each): SimulationInput => ({ do: 'choose', id: each }));

async function run(inputs: SimulationInput[], source?: string): Promise<SimulationFrame[]> {
  return (await harness.open(id, source ? { [id]: source } : {})).begin(1, inputs);
}

function listRows({ picture }: SimulationFrame): string[] {
  return picture.map((row) =>
    row
      .map(({ text }) => text)
      .join('')
      .replace(/ +/g, ' ')
      .trim(),
  );
}

describe('the informer simulation', () => {
  const burst = [...choose('update-a', 'update-a', 'update-a'), ...steps(3)];

  it('syncs once for three events, with the latest version', async () => {
    const frames = await run(burst);
    expect(listRows(frames[3]!)).toContain('Pod a v4 v1 stale v1 stale');
    expect(listRows(frames[4]!)).toContain('▸ queue default/a 2 duplicates dropped');
    expect(getSentences(frames.slice(5))).toEqual([
      'The worker syncs default/a, and reads v4 from the cache.',
      'The queue is empty, so the worker has nothing to do.',
    ]);
  });

  it.each([
    ['short-outage', 'It calls onDelete(a v1), onAdd(c v1).'],
    ['long-outage', 'It calls onUpdate(b v1), onAdd(c v1), onDelete(tombstone a).'],
  ])('catches up after a %s', async (outage, calls) => {
    const frames = await run([
      ...choose('disconnect', 'delete-a', 'create-c', outage),
      ...steps(4),
    ]);
    expect(frames[5]!.sentences).toContain(calls);
    expect(listRows(frames.at(-1)!).slice(1, 4)).toEqual([
      'Pod a – – –',
      'Pod b v1 v1 v1',
      'Pod c v1 v1 v1',
    ]);
  });

  it('shows what the cache has missed, and why the informer relists', async () => {
    const frames = await run([...choose('disconnect', 'create-c', 'long-outage'), ...steps(1)]);
    expect(listRows(frames[2]!)).toContain('Pod c v1 not seen yet not seen yet');
    expect(listRows(frames[4]!)).toContain(
      '▸ watch 410 Gone: outage too long to resume → relisted all Pods',
    );
  });

  it('abbreviates three tombstones instead of cutting one off', async () => {
    const outage = choose('disconnect', 'delete-a', 'delete-b', 'delete-c', 'long-outage');
    const frames = await run([...choose('create-c'), ...steps(1), ...outage, ...steps(1)]);
    expect(listRows(frames.at(-1)!)).toContain(
      '▸ handler onDelete(tombstone a) onDelete(tombstone b) … 1 more',
    );
  });

  it('doubles the delay after each failure, and resets it after a success', async () => {
    const fail = [...choose('fail', 'update-b'), ...steps(4)];
    const frames = await run([...fail, ...choose('succeed'), ...steps(1), ...fail]);
    const delays = getSentences(frames).flatMap(
      (each) => /backs off for (\d+)/.exec(each)?.[1] ?? [],
    );
    expect(delays).toEqual(['5', '10', '20', '5', '10', '20']);
  });

  it('shows a burst, a relist and a retry within ten steps if the user only steps', async () => {
    expect(getSentences(await run(steps(10))).join(' ')).toMatch(
      /drops duplicates.*lists all Pods again.*backs off for 10 ms/,
    );
  });

  it("plays the same with the learner's code, and shows a queue that keeps duplicates", async () => {
    const reference = readReference(id);
    expect(await run(steps(18), reference)).toEqual(await run(steps(18)));
    const frames = await run(burst, reference.replace('if (this.#dirty.has(key)) return;', ''));
    expect(listRows(frames[4]!)).toContain('▸ queue default/a default/a default/a');
  });
});
