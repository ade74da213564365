import { describe, expect, it } from 'vitest';
import type { SimulationFrame, SimulationInput } from './simulation-frame.ts';
import {
  getSentences,
  readReference,
  SimulationHarness,
  steps,
} from './testing/simulation-harness.ts';

const harness = new SimulationHarness();
const id = 'controllers/replicaset';
const choose = (choice: string): SimulationInput => ({ do: 'choose', id: choice });

async function run(inputs: SimulationInput[], source?: string): Promise<SimulationFrame[]> {
  return (await harness.open(id, source ? { [id]: source } : {})).begin(1, inputs);
}

function listPods({ cluster }: SimulationFrame): string[] {
  return cluster!.nodes
    .flatMap(({ pods }) => pods.filter(({ state }) => state !== 'leaving'))
    .map(({ name, note }) => (note ? `${name} (${note})` : name))
    .sort();
}

const countPods = (frames: SimulationFrame[]) => frames.map((frame) => listPods(frame).length);

describe('the ReplicaSet simulation', () => {
  it('replaces a deleted Pod with a new one', async () => {
    const frames = await run([choose('delete-1'), ...steps(1)]);
    expect(frames.map(listPods)).toEqual([
      ['web-a', 'web-b', 'web-c'],
      ['web-b', 'web-c'],
      ['web-b', 'web-c', 'web-d'],
    ]);
    expect(frames[2]!.cluster!.parts.at(-1)!.note).toBe('sees 2 in the cache, wants 3');
  });

  it('releases and replaces a relabeled Pod, and has one too many when its label returns', async () => {
    const frames = await run([choose('relabel-2'), ...steps(3), choose('relabel-2'), ...steps(1)]);
    expect(listPods(frames[4]!)).toEqual(['web-a', 'web-b (app=sick, no owner)', 'web-c', 'web-d']);
    expect(frames.at(-1)!.cluster!.call!.label).toBe('adopt web-b, delete web-d');
  });

  it('waits for a stale cache, and overshoots without expectations', async () => {
    const careful = await run([choose('scale'), ...steps(4)]);
    expect(countPods(careful)).toEqual([3, 3, 6, 6, 6, 6]);
    expect(careful.slice(2).map(({ cluster }) => cluster!.parts[3]!.items?.[0]?.text)).toEqual([
      '3 new Pods',
      '2 new Pods',
      '1 new Pod',
      undefined,
    ]);
    const naive = await run([choose('expectations'), choose('scale'), ...steps(3)]);
    expect(countPods(naive)).toEqual([3, 3, 3, 6, 8, 9]);
    const repaired = await harness.simulator.applyInputs([choose('expectations'), ...steps(15)]);
    expect(countPods(repaired).slice(-3)).toEqual([6, 6, 6]);
  });

  it('shows a replacement and a wait within ten steps if the user only steps', async () => {
    const narration = getSentences(await run(steps(10))).join(' ');
    expect(narration).toMatch(/is deleted.*It creates web-d\..*It waits for the cache/);
  });

  it("plays the same with the learner's controller, and shows one that ignores expectations", async () => {
    const inputs = [
      choose('scale'),
      ...steps(4),
      choose('relabel-1'),
      choose('scale'),
      ...steps(6),
    ];
    const reference = readReference(id);
    expect(await run(inputs, reference)).toEqual(await run(inputs));
    const naive = await run(inputs, reference.replace('expectations.satisfied(key)', 'true'));
    expect(Math.max(...countPods(naive))).toBeGreaterThan(6);
    expect(naive[3]!.sentences.at(-1)).toMatch(/and wants 6\. It creates web-i\.$/);
  });
});
