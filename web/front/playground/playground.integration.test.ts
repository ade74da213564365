import { describe, expect, it } from 'vitest';
import { formatChooseNode, indexLines, maxReplicas, type PlaygroundAction } from './frame.ts';
import { Playground } from './playground.ts';

async function play(playground: Playground, ...actions: PlaygroundAction[]) {
  const texts: string[] = [];
  for (const action of actions) texts.push((await playground.do(action)).text);
  for (let frame = await playground.next(); frame; frame = await playground.next())
    texts.push(frame.text);
  return texts.map((text) => text.replace(/web-\w+/g, 'POD').replace(/node-\d/g, 'NODE'));
}

const running = ({ now }: Playground) =>
  now.picture.nodes.map(({ pods }) => pods.filter(({ state }) => state === 'running').length);
const choose = (line: string): PlaygroundAction => ({ do: 'choose', code: formatChooseNode(line) });

describe("the front page's cluster", () => {
  it('starts the same way every time, with Pods on every node', async () => {
    const playground = await Playground.open();
    expect((await Playground.open()).now).toEqual(playground.now);
    expect(running(playground).toSorted()).toEqual([1, 1, 2]);
  });

  it('narrates how each component reacts to scaling the Deployment', async () => {
    expect(await play(await Playground.open(), { do: 'scale', by: 1 })).toEqual([
      'The Deployment now asks for 5 Pods.',
      'The Deployment controller scales its ReplicaSet to 5 Pods.',
      'The ReplicaSet controller wants 5 Pods and sees 4, so it creates 1.',
      'The scheduler calls your function and binds POD to NODE.',
      'The kubelet on NODE starts POD.',
    ]);
  });

  it('clamps the replica count to its limits', async () => {
    const playground = await Playground.open();
    await play(
      playground,
      choose(indexLines['the first']!),
      ...Array(20).fill({ do: 'scale', by: 1 }),
    );
    expect(running(playground)).toEqual([maxReplicas, 0, 0]);
    await play(playground, ...Array(20).fill({ do: 'scale', by: -1 }));
    expect(playground.now.picture.nodes.flatMap(({ pods }) => pods)).toEqual([]);
  });

  it('replaces a Pod, even if it is deleted twice', async () => {
    const playground = await Playground.open();
    const action: PlaygroundAction = {
      do: 'delete',
      pod: playground.now.picture.nodes[0]!.pods[0]!.name,
    };
    const texts = await play(playground, action, action);
    expect(texts).toContain('The ReplicaSet controller wants 4 Pods and sees 3, so it creates 1.');
    expect(texts).toContain('The kubelet on NODE stops POD.');
    expect(await play(playground, action)).toEqual(['You delete POD.']);
  });

  it('replaces the Pods of a node that is off, and cleans them up when it returns', async () => {
    const playground = await Playground.open();
    await play(playground, choose(indexLines['the first']!));
    const texts = await play(playground, { do: 'switch', node: 'node-1' });
    expect(texts.join(' ')).toMatch(/not ready.*evicts 4 Pods.*creates 4/);
    expect(running(playground)).toEqual([0, 4, 0]);
    await play(playground, { do: 'switch', node: 'node-1' });
    expect(playground.now.picture.nodes[0]).toMatchObject({ isReady: true, pods: [] });
  });

  it('keeps Pods pending while all nodes are off, and schedules them when one returns', async () => {
    const playground = await Playground.open();
    await play(
      playground,
      ...[1, 2, 3].map((n): PlaygroundAction => ({ do: 'switch', node: `node-${n}` })),
    );
    await play(playground, choose(indexLines['the last']!));
    expect(playground.now.picture.waiting).toHaveLength(4);
    await play(playground, { do: 'switch', node: 'node-2' });
    expect(running(playground)).toEqual([0, 4, 0]);
  });

  it('praises a function that spreads Pods evenly, but not a preset or broken code', async () => {
    const playground = await Playground.open();
    const isPraised = async (line: string) => (await playground.do(choose(line))).spreadsEvenly;
    for (const line of [...Object.values(indexLines), 'return null;', 'const index = ;']) {
      expect(await isPraised('ready.sort((a, b) => a.pods - b.pods); const index = 0;')).toBe(true);
      expect(await isPraised(line)).toBe(false);
    }
  });

  it('restores a saved function in a single frame', async () => {
    const playground = await Playground.open();
    const code = `let turn = 0; ${formatChooseNode('const index = turn++ % ready.length;')}`;
    expect(await playground.do({ do: 'restore', code })).toMatchObject({
      isSettled: true,
      spreadsEvenly: true,
    });
    expect(running(playground)).toEqual([2, 1, 1]);
  });

  it.each([
    ['const index = ;', 'Line 3 has a syntax error'],
    ['for (;;);', 'infinite loop'],
    ['', 'index is not defined'],
    ['return ready[0];', 'returned {"name":"node-1"'],
    ['return;', 'returned undefined'],
    ['throw null;', 'failed: null'],
  ])('reports the error in "%s", and recovers once it is fixed', async (line, expectedError) => {
    const playground = await Playground.open();
    await play(playground, choose(line));
    expect(playground.now.error).toContain(expectedError);
    expect(playground.now.lastCall).toMatch(/^$|✗ failed$/);
    expect(playground.now.text).not.toContain('All is well');
    await play(playground, choose(indexLines['the last']!));
    expect([playground.now.error, running(playground)]).toEqual([undefined, [0, 0, 4]]);
  });
});
