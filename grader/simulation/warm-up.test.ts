import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { SimulationFrame } from './simulation-frame.ts';
import { exercise, reference, Stage, sentencesOf, steps } from './testing/stage.ts';

const stage = new Stage();
const warmUp = 'start/warm-up';
const stub = () => readFileSync(join(exercise(warmUp).dir, 'stub.ts'), 'utf8');
const chooseNode = (body: string) => `export function chooseNode(nodes) { ${body} }`;

async function begin(code: string): Promise<SimulationFrame> {
  const [first] = await (await stage.open(warmUp, { [warmUp]: code })).begin(1);
  return first!;
}

/** The picture as text, without the spaces at the end. */
function drawn({ picture }: SimulationFrame): string[] {
  return picture.map((line) => line.map(({ text }) => text).join(''));
}

describe('the first moment of the warm-up', () => {
  it('shows what the untouched function does, and why', async () => {
    const first = await begin(stub());
    expect(first.sentences[0]).toBe(
      'All 6 Pods run on node-1, because your code always picks the first node.',
    );
    expect(drawn(first)).toEqual([
      ' node-1   ■ ■ ■ ■ ■ ■    6 Pods, overloaded',
      ' node-2                  0 Pods',
      ' node-3                  not ready',
    ]);
  });

  it('shows Pods that do not start, because their node is not ready', async () => {
    const first = await begin(
      chooseNode('return nodes.toSorted((a, b) => a.pods - b.pods)[0].name;'),
    );
    expect(first.sentences[0]).toBe(
      "2 Pods went to node-3, which isn't ready, so they can't start.",
    );
    expect(drawn(first)[2]).toBe(' node-3   ✗ ✗            not ready, 2 Pods cannot run');
  });

  it('shows that all is well with a right function', async () => {
    const { sentences } = await begin(reference(warmUp));
    expect(sentences).toEqual(['All 6 Pods run: 3 on node-1 and 3 on node-2.']);
  });

  it.each([
    ['return nodes.find((node) => node.ready).name;', 'always picks the first ready node'],
    ["return 'node-9';", 'returned "node-9", which isn\'t a node name'],
    ['', "returned undefined, which isn't a node name"],
    ['return nodes[0];', "returned an object, which isn't a node name"],
    ['return null;', 'returned null even though node-1 is ready'],
    ['return nodes.best.name;', 'threw TypeError: Cannot read properties of undefined'],
  ])('says what is wrong with a function that does this: %s', async (body, why) => {
    const { sentences, over } = await begin(chooseNode(body));
    expect(sentences[0]).toContain(`because your code ${why}`);
    expect(over).toBeNull();
  });
});

it('Pods of a node that stops are replaced, and the function chooses where', async () => {
  const played = await stage.open(warmUp);
  await played.begin(1);
  const moments = await played.send([{ do: 'choose', id: 'node-1' }, ...steps(1)]);
  expect(sentencesOf(moments)).toEqual([
    'node-1 is no longer ready.',
    'Its 3 Pods stop.',
    'New Pods replace those on node-1.',
    'All 3 Pods run on node-2.',
    'With 6 Pods, node-2 is overloaded.',
  ]);
});

it('a single Pod is replaced by one', async () => {
  const played = await stage.open(warmUp);
  await played.begin(1, steps(3));
  const moments = await played.send([{ do: 'choose', id: 'node-3' }, ...steps(1)]);
  expect(sentencesOf(moments).slice(1, 3)).toEqual([
    'Its Pod stops.',
    'A new Pod replaces the one on node-3.',
  ]);
});
