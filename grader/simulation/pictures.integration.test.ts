// Checks that pictures show what happened without the narration's help.
import { describe, expect, it } from 'vitest';
import { type Cell, type Panel, toSpans } from '../../exercises/simulation/index.ts';
import type { SimulationFrame } from './simulation-frame.ts';
import { readReference, SimulationHarness, steps } from './testing/simulation-harness.ts';

const harness = new SimulationHarness();

/** Returns the frames of a script, in which a string is a choice and a number is that many steps. */
function run(...script: (string | number)[]): Promise<SimulationFrame[]> {
  const inputs = script.flatMap((each) =>
    typeof each === 'number' ? steps(each) : [{ do: 'choose', id: each } as const],
  );
  return harness.simulator.begin(1, inputs);
}

async function runToEnd(...script: (string | number)[]): Promise<SimulationFrame> {
  return (await run(...script)).at(-1)!;
}

function listPanels<Kind extends Panel['kind']>({ panels }: SimulationFrame, kind: Kind) {
  return panels!.filter((panel): panel is Panel & { kind: Kind } => panel.kind === kind);
}

function formatCell(cell: Cell): string {
  return toSpans(cell)
    .map(({ text }) => text)
    .join(' ')
    .trim();
}

function listRows(frame: SimulationFrame): string[][] {
  return listPanels(frame, 'table').flatMap(({ rows }) => rows.map((row) => row.map(formatCell)));
}

function formatPicture({ picture }: SimulationFrame): string {
  return picture.map((row) => row.map(({ text }) => text).join('')).join('\n');
}

describe('the picture of a packet', () => {
  it('leads to the Pod that received it, and to no Pod before that', async () => {
    await harness.open('proxy/service-proxy');
    const receivers = (await run(60)).map((frame) => {
      const pod = /^The packet is sent to \S+ (\w)/.exec(frame.sentences[0]!)?.[1];
      const index = listPanels(frame, 'steps')[0]!.leadsTo?.index ?? -1;
      expect(listPanels(frame, 'cards')[1]!.cards[index]?.name).toBe(pod && `Pod ${pod}`);
      expect(/^ (\w) .*◂ this packet/m.exec(formatPicture(frame))?.[1]).toBe(pod);
      return pod;
    });
    expect(new Set(receivers)).toEqual(new Set([undefined, 'a', 'b', 'c']));
  });

  it('has no chain hashes, and mentions IPVS only on request', async () => {
    await harness.open('proxy/service-proxy');
    const frames = (await run(20, 'crowd', 'services', 20)).map(({ choices, ...shown }) => shown);
    expect(JSON.stringify(frames)).not.toMatch(/IPVS|KUBE-[A-Z]{3}-/);
    const [, pods] = listPanels(await runToEnd(7, 'ipvs', 'crowd'), 'cards');
    expect(pods!.cards.map(({ facts }) => facts.at(-1)!.text)).toEqual(Array(3).fill('IPVS: 10'));
  });

  it('counts a connection as failed only if the Pod was gone at the time', async () => {
    await harness.open('proxy/service-proxy');
    const listCounts = (frame: SimulationFrame) =>
      listPanels(frame, 'cards')[1]!.cards[1]!.facts.slice(2).map(formatCell);
    expect(listCounts(await runToEnd(7, 'pod-b'))).toEqual(['1 connection']);
    const stale = await runToEnd('proxy', 'pod-b', 'crowd', 7);
    expect(listCounts(stale)).toEqual(['12 connections', '✗ 12 failed']);
    expect(formatPicture(stale)).toMatch(/gone +12 +✗ 12 failed/);
    const delivery = listPanels(stale, 'steps')[0]!.steps.at(-1)!;
    expect(delivery.facts.at(-1)).toEqual({ text: '→ gone', tone: 'bad' });
  });

  it('keeps the number of the traced connection during a burst', async () => {
    await harness.open('proxy/service-proxy');
    const frames = (await run(7, 'crowd', 1)).slice(-3);
    expect(frames.map((frame) => listPanels(frame, 'cards')[0]!.cards[0]!.name)).toEqual([
      'connection 1',
      'connection 1',
      'connection 32',
    ]);
  });

  it('says what its numbers count', async () => {
    await harness.open('proxy/service-proxy');
    const frame = (await run('ipvs', 12)).find((each) => listRows(each).length > 0)!;
    for (const text of [formatPicture(frame), JSON.stringify(frame.panels)]) {
      for (const label of ['rule 3/6', 'checked to find web', 'userspace also copies every byte'])
        expect(text).toContain(label);
    }
  });
});

it("a rollout's picture labels every Pod with its version", async () => {
  await harness.open('controllers/deployment-rollout');
  const stalled = await runToEnd('break', 8);
  expect(listRows(stalled).slice(0, 4)).toEqual([
    ['requested', 'v1 v1 v1 v1 v1 v2 v2 │', '7, at most 7'],
    ['available', 'v1 v1 v1 v1 v1 │', '5, at least 5'],
    ['v2 ◂ new', '2', '2', '✗v2 ✗v2'],
    ['v1', '1', '5', '●v1 ●v1 ●v1 ●v1 ●v1'],
  ]);
  expect(formatPicture(stalled)).toContain('v1 v1 v1 v1 v1 v2 v2 │');
});

it("a rollout's picture tells a crash from a failed readiness probe", async () => {
  await harness.open('controllers/deployment-rollout');
  expect(formatPicture(await runToEnd('break', 8))).toMatch(/✗v2.*✗ crashing/s);
  expect(formatPicture(await runToEnd('fail'))).toMatch(/!v1.*! not ready/s);
});

it("a rollout's deadline timer disappears once the deadline is exceeded", async () => {
  await harness.open('controllers/deployment-rollout');
  const frames = await run('break', 14);
  const rows = frames.map((frame) => listRows(frame).at(-1)!.join(' '));
  expect(rows).toContainEqual(expect.stringMatching(/True .* 60 s of 60 s elapsed$/));
  expect(new Set(rows.filter((row) => row.includes('False')))).toEqual(
    new Set(['Progressing False ProgressDeadlineExceeded']),
  );
  expect(formatPicture(frames.at(-1)!)).toMatch(/ProgressDeadlineExceeded$/m);
});

it("the log store's row ends with the newest line, even when the numbers have three digits", async () => {
  await harness.open('addons/log-collector');
  const picture = formatPicture(await runToEnd(90));
  const newest = /(\d{3})◀/.exec(picture)![1];
  expect(picture).toMatch(new RegExp(`store .* ${newest}$`, 'm'));
});

it("a flood's picture shows whose requests wait, and behind whom", async () => {
  await harness.open('apiserver/flow-control');
  const [, , crawler] = listRows(await runToEnd('flood', 6));
  const [count, blocks] = crawler![2]!.split(' ');
  expect(blocks).toBe('■'.repeat(Number(count)));
  expect(Number(count)).toBeGreaterThan(9);
  const pictures = (await run('swap', 'flood', 6)).map(formatPicture);
  expect(pictures[0]).toContain('capacity: node-high 3, workload-low 12');
  expect(pictures[1]).toContain('capacity: 15');
  expect(pictures).toContainEqual(
    expect.stringMatching(/front ◂ \[■+ crawler\] \[■ shop\] \[■+ crawler\]/),
  );
});

it("the ownership graph has a line for each reference, which breaks when the owner's uid is gone", async () => {
  await harness.open('controllers/garbage-collector');
  const listLines = (frame: SimulationFrame) =>
    listPanels(frame, 'tree')[0]!.cards.flatMap(({ name, parents }) =>
      parents.map((owner) => `${owner.name} ${owner.isBroken ? '┆' : '│'} ${name}`),
    );
  expect(listLines(await runToEnd('background', 'again'))).toEqual([
    'shop ┆ shop-set',
    'shop-set │ pod-a',
    'shop-set │ pod-b',
    'shop ┆ prices',
    'blog │ prices',
  ]);
  const settled = await runToEnd('background', 20);
  expect(listLines(settled)).toEqual(['blog │ prices']);
  expect(formatPicture(settled).match(/▼ owns/g)).toHaveLength(1);
  expect(formatPicture(settled)).toContain('deletion policy  Background (shop)');
});

describe('the table of Ingress rules', () => {
  const router = 'addons/ingress-router';
  const readResults = async (...script: string[]) =>
    Object.fromEntries(listRows(await runToEnd(...script)).map((row) => [row[0], row.at(-1)]));

  it('says why each rule wins or loses', async () => {
    await harness.open(router);
    expect(await readResults('mix')).toEqual({
      pay: '✓ wins: Exact beats Prefix',
      cart: '· loses: Prefix, not Exact',
      front: '· loses: Prefix, not Exact',
      pages: '· loses: less specific host',
      rest: '· loses: less specific host',
      help: "✗ path doesn't match",
    });
    expect(await readResults('delete', 'copy')).toMatchObject({
      cart: '✓ wins: older, created day 2',
      'copy-6': '· loses: newer, created day 6',
      front: '· loses: shorter path',
    });
    const rows = (await run(10)).flatMap(listRows);
    expect(rows).toContainEqual([
      'pay',
      'shop.example',
      'Exact',
      '/cart/pay',
      "✗ host doesn't match",
    ]);
  });

  it("doesn't invent a reason when the learner's router picks the wrong rule", async () => {
    const reversed = readReference(router).replace(
      'hostRank(b) - hostRank(a)',
      'hostRank(a) - hostRank(b)',
    );
    await harness.open(router, { [router]: reversed });
    expect(await readResults()).toMatchObject({ rest: '✓ wins', pay: '· loses, but should win' });
  });
});
