import { describe, expect, it } from 'vitest';
import type { Input } from './moment.ts';
import { expectInOrder, play, reference, Stage, sentencesOf, steps } from './testing/stage.ts';

const stage = new Stage();
const packets = 'proxy/service-proxy';

describe('the simulation of a packet', () => {
  it('goes from the list of all Services at random to one Pod, and counts what that costs', async () => {
    const told = await play(await stage.open(packets), 1, /with IPVS/i, 'services', 'services');
    expectInOrder(
      told,
      /^KUBE-SERVICES, rule 3 of 6, matches: to 10\.96\.0\.7, port 80/,
      /^KUBE-SVC-\w+, rule 2 of 4, at random: 33% go to KUBE-SEP-\w+ \(a\)/,
      /^KUBE-SEP-\w+, rule 2 of 2: the destination becomes 10\.244\.\d\.\d:8080/,
      /^The packet is sent to .* 33% of such packets go there/,
      /^With IPVS, the same packet goes to c/,
    );
    const counts = told.filter((sentence) => sentence.startsWith('To find web'));
    expect(counts.map((count) => count.match(/\d+/g)!.map(Number))).toEqual([
      [5, 3, 1, 1],
      [50, 26, 1, 1],
      [500, 251, 2, 1],
    ]);
  });

  it('marks a packet that would come back the wrong way: of a Pod that calls itself, and from outside', async () => {
    const own = await play(
      await stage.open(packets),
      1,
      ...['sender', 'pod-b', 'pod-c', /^The packet is sent to/],
    );
    expect(own).toContainEqual(
      expect.stringMatching(/^KUBE-SEP-\w+, .* from 10\.244\.1\.4\. .*marked/),
    );
    expect(own.at(-1)).toBe(
      'The packet is sent to 10.244.1.4:8080: a on n1, which responds. All such packets go there.',
    );
    const outside = sentencesOf(
      await stage.simulator.give([
        { do: 'choose', id: 'sender' },
        { do: 'choose', id: 'sender' },
        ...steps(9),
      ]),
    );
    expect(outside).toContainEqual(
      expect.stringMatching(/\(203\.0\.113\.7\) connects to web's node port/),
    );
    expect(outside).toContainEqual(expect.stringMatching(/its source becomes 192\.168\.0\.11/));
  });

  it('refuses when no Pod is ready, under ipvs as well', async () => {
    const unready = ['pod-a', 'pod-a', 'pod-b', 'pod-c', /^With IPVS/] as const;
    const told = await play(await stage.open(packets), 1, ...unready, 'crowd');
    expect(told.slice(-5)).toEqual([
      'In the filter table, a rule in KUBE-SERVICES matches: to 10.96.0.7, port 80. The target is REJECT.',
      'The client gets an error immediately.',
      'With IPVS, web has no servers, so the same packet is rejected.',
      'With iptables, all 30 connections are rejected.',
      'With IPVS, all 30 connections are rejected.',
    ]);
  });

  it('drops what comes from outside when only Pods on this node may get it and there is none', async () => {
    const outside = ['sender', 'sender', 'sender', 'policy'] as const;
    const told = await play(await stage.open(packets), 1, ...outside, /^The packet is sent to/);
    expect(told.slice(-2)).toEqual([
      'POSTROUTING: the packet is not marked, so it keeps its source.',
      'The packet is sent to 10.244.1.4:8080: a on n1, which responds. All such packets go there.',
    ]);
    await stage.simulator.give([{ do: 'choose', id: 'pod-a' }]);
    const dropped = sentencesOf(await stage.simulator.give(steps(6)));
    expect(dropped).toContain('The client gets no reply and keeps waiting.');
  });

  it('goes by old rules when kube-proxy is stopped, and by new ones when it is back', async () => {
    const played = await stage.open(packets);
    const gone = ['pod-b', 'pod-c', 'proxy', 'pod-a'];
    const told = await play(played, 2, ...gone, /^The packet is sent to/, 'proxy', /^The client/);
    expect(told).toContain(
      'The packet is sent to 10.244.1.4:8080: a on n1, which is gone, but the rules are stale. All such packets go there.',
    );
    expect(told.at(-1)).toBe('The client gets an error immediately.');
  });

  it('shares out 30 connections at random unevenly, in turn evenly', async () => {
    const told = await play(await stage.open(packets), 1, 'crowd');
    expect(told.at(-1)).toBe(
      'Using round robin, IPVS distributes 30 connections: a 10, b 10, c 10.',
    );
    const shares = told
      .at(-2)!
      .match(/(?<=: .*)\d+/g)!
      .map(Number);
    expect(shares.reduce((sum, share) => sum + share)).toBe(30);
    expect(shares).not.toEqual([10, 10, 10]);
  });

  it('goes with the learner’s rules as with the reference', async () => {
    const inputs: Input[] = [...steps(12), { do: 'choose', id: 'crowd' }, ...steps(12)];
    const references = await (await stage.open(packets)).begin(3, inputs);
    const own = Object.fromEntries(
      [packets, 'proxy/ipvs-balancer'].map((id) => [id, reference(id)]),
    );
    expect(await (await stage.open(packets, own)).begin(3, inputs)).toEqual(references);
  });

  it('shows what the learner’s rules do wrong, and ends when the kernel would not take them', async () => {
    const playSpoilt = async (right: string, wrong: string, ...parts: (RegExp | string)[]) => {
      const own = reference(packets).replace(right, wrong);
      expect(own).not.toBe(reference(packets));
      return (await play(await stage.open(packets, { [packets]: own }), 1, ...parts)).slice(-2);
    };
    expect(
      await playSpoilt('(1 / left).toFixed(10)', '(0.9).toFixed(10)', /^KUBE-SVC-/),
    ).toContainEqual(expect.stringMatching(/at random: 90% go to KUBE-SEP-\w+ \(a\)/));
    expect(
      await playSpoilt('port.port}`;\n  if', 'port.port + 1}`;\n  if', /is sent to/),
    ).toContain('The packet is sent to 10.96.0.7:80. No web Pod has that address.');
    expect(await playSpoilt('-j DNAT --to-destination', '-j DNAT --to')).toEqual([
      expect.stringMatching(/can't use what your code returned \(IptablesError: line \d+: /),
      expect.stringMatching(/^The last call was/),
    ]);
  });
});
