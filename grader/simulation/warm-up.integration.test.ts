import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { SimulationFrame } from './simulation-frame.ts';
import {
  getExercise,
  getSentences,
  readReference,
  SimulationHarness,
  steps,
} from './testing/simulation-harness.ts';

const harness = new SimulationHarness();
const warmUp = 'start/warm-up';
const stub = () => readFileSync(join(getExercise(warmUp).dir, 'stub.ts'), 'utf8');
const chooseNode = (body: string) => `export function chooseNode(nodes) { ${body} }`;

async function getFirstFrame(code: string): Promise<SimulationFrame> {
  const [first] = await (await harness.open(warmUp, { [warmUp]: code })).begin(1);
  return first!;
}

/** Returns the picture as plain text lines. */
function pictureLines({ picture }: SimulationFrame): string[] {
  return picture.map((line) => line.map(({ text }) => text).join(''));
}

describe("the warm-up's first frame", () => {
  it('shows what the unmodified stub does, and why', async () => {
    const first = await getFirstFrame(stub());
    expect(first.sentences[0]).toBe(
      'All 6 Pods run on node-1, because your code always picks the first node.',
    );
    expect(pictureLines(first)).toEqual([
      ' node-1   ■ ■ ■ ■ ■ ■    6 Pods, overloaded',
      ' node-2                  0 Pods',
      ' node-3                  not ready',
    ]);
  });

  it("shows Pods that can't start because their node isn't ready", async () => {
    const first = await getFirstFrame(
      chooseNode('return nodes.toSorted((a, b) => a.pods - b.pods)[0].name;'),
    );
    expect(first.sentences[0]).toBe(
      "2 Pods went to node-3, which isn't ready, so they can't start.",
    );
    expect(pictureLines(first)[2]).toBe(' node-3   ✗ ✗            not ready, 2 Pods cannot run');
  });

  it('shows all Pods running with a correct function', async () => {
    const { sentences } = await getFirstFrame(readReference(warmUp));
    expect(sentences).toEqual(['All 6 Pods run: 3 on node-1 and 3 on node-2.']);
  });

  it.each([
    ['return nodes.find((node) => node.ready).name;', 'always picks the first ready node'],
    ["return 'node-9';", 'returned "node-9", which isn\'t a node name'],
    ['', "returned undefined, which isn't a node name"],
    ['return nodes[0];', "returned an object, which isn't a node name"],
    ['return null;', 'returned null even though node-1 is ready'],
    ['return nodes.best.name;', 'threw TypeError: Cannot read properties of undefined'],
  ])('explains what is wrong with the function body: %s', async (body, reason) => {
    const { sentences, over } = await getFirstFrame(chooseNode(body));
    expect(sentences[0]).toContain(`because your code ${reason}`);
    expect(over).toBeNull();
  });
});

it('replaces the Pods of a stopped node, using the function to place them', async () => {
  const simulator = await harness.open(warmUp);
  await simulator.begin(1);
  const frames = await simulator.applyInputs([{ do: 'choose', id: 'node-1' }, ...steps(1)]);
  expect(getSentences(frames)).toEqual([
    'node-1 is no longer ready.',
    'Its 3 Pods stop.',
    'New Pods replace those on node-1.',
    'All 3 Pods run on node-2.',
    'With 6 Pods, node-2 is overloaded.',
  ]);
});

it('uses the singular when one Pod is replaced', async () => {
  const simulator = await harness.open(warmUp);
  await simulator.begin(1, steps(3));
  const frames = await simulator.applyInputs([{ do: 'choose', id: 'node-3' }, ...steps(1)]);
  expect(getSentences(frames).slice(1, 3)).toEqual([
    'Its Pod stops.',
    'A new Pod replaces the one on node-3.',
  ]);
});
