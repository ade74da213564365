import { describe, expect, it } from 'vitest';
import type { SimulationInput } from './simulation-frame.ts';
import {
  expectInOrder,
  getSentences,
  play,
  readReference,
  SimulationHarness,
  steps,
} from './testing/simulation-harness.ts';

const harness = new SimulationHarness();
const packets = 'proxy/service-proxy';

describe('the packet simulation', () => {
  it('follows the Service chains to a random Pod and counts the rules checked', async () => {
    const narration = await play(
      await harness.open(packets),
      1,
      /^The packet is sent to/,
      'ipvs',
      /^With IPVS/,
      'services',
      'services',
    );
    expectInOrder(
      narration,
      /^KUBE-SERVICES, rule 3 of 6, matches: to 10\.96\.0\.7, port 80/,
      /^KUBE-SVC, rule 2 of 4, at random: 33% go to KUBE-SEP \(a\)/,
      /^KUBE-SEP \(b\), rule 2 of 2: the destination becomes 10\.244\.\d\.\d:8080/,
      /^The packet is sent to .* 33% of such packets go there/,
      /^With IPVS, the same packet goes to c/,
    );
    const counts = narration.filter((sentence) => sentence.startsWith('To find web'));
    expect(counts.map((count) => count.match(/\d+/g)!.map(Number))).toEqual([
      [5, 3, 1, 1],
      [50, 26, 1, 1],
      [500, 251, 2, 1],
    ]);
  });

  it('marks hairpin and external packets for masquerading', async () => {
    const own = await play(
      await harness.open(packets),
      1,
      ...['sender', 'pod-b', 'pod-c', /^The packet is sent to/],
    );
    expect(own).toContainEqual(
      expect.stringMatching(/^KUBE-SEP \(a\), .* from 10\.244\.1\.4\. .*marked/),
    );
    expect(own.at(-1)).toBe(
      'The packet is sent to 10.244.1.4:8080: a on n1, which responds. All such packets go there.',
    );
    const outside = getSentences(
      await harness.simulator.applyInputs([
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

  it('rejects connections when no Pod is ready, with both iptables and IPVS', async () => {
    const unready = ['ipvs', 'pod-a', 'pod-a', 'pod-b', 'pod-c', /^With IPVS/] as const;
    const narration = await play(await harness.open(packets), 1, ...unready, 'crowd');
    expect(narration.slice(-5)).toEqual([
      'In the filter table, a rule in KUBE-SERVICES matches: to 10.96.0.7, port 80. The target is REJECT.',
      'The client gets an error immediately.',
      'With IPVS, web has no servers, so the same packet is rejected.',
      'With iptables, all 30 connections are rejected.',
      'With IPVS, all 30 connections are rejected.',
    ]);
  });

  it('drops external traffic under the Local policy if the node has no Pod', async () => {
    const outside = ['sender', 'sender', 'sender', 'policy'] as const;
    const narration = await play(
      await harness.open(packets),
      1,
      ...outside,
      /^The packet is sent to/,
    );
    expect(narration.slice(-2)).toEqual([
      'POSTROUTING: the packet is not marked, so it keeps its source.',
      'The packet is sent to 10.244.1.4:8080: a on n1, which responds. All such packets go there.',
    ]);
    await harness.simulator.applyInputs([{ do: 'choose', id: 'pod-a' }]);
    const dropped = getSentences(await harness.simulator.applyInputs(steps(6)));
    expect(dropped).toContain('The client gets no reply and keeps waiting.');
  });

  it('uses stale rules while kube-proxy is stopped, and new ones once it is back', async () => {
    const simulator = await harness.open(packets);
    const gone = ['pod-b', 'pod-c', 'proxy', 'pod-a'];
    const narration = await play(
      simulator,
      2,
      ...gone,
      /^The packet is sent to/,
      'proxy',
      /^The client/,
    );
    expect(narration).toContain(
      'The packet is sent to 10.244.1.4:8080: a on n1, which is gone, but the rules are stale. All such packets go there.',
    );
    expect(narration.at(-1)).toBe('The client gets an error immediately.');
  });

  it('distributes 30 connections unevenly at random and evenly with round robin', async () => {
    const narration = await play(await harness.open(packets), 1, 'ipvs', 'crowd');
    expect(narration.at(-1)).toBe(
      'Using round robin, IPVS distributes 30 connections: a 10, b 10, c 10.',
    );
    const shares = narration
      .at(-2)!
      .match(/(?<=: .*)\d+/g)!
      .map(Number);
    expect(shares.reduce((sum, share) => sum + share)).toBe(30);
    expect(shares).not.toEqual([10, 10, 10]);
  });

  it("plays the same with the learner's rules as with the reference", async () => {
    const inputs: SimulationInput[] = [
      { do: 'choose', id: 'ipvs' },
      ...steps(12),
      { do: 'choose', id: 'crowd' },
      ...steps(12),
    ];
    const expected = await (await harness.open(packets)).begin(3, inputs);
    const own = Object.fromEntries(
      [packets, 'proxy/ipvs-balancer'].map((id) => [id, readReference(id)]),
    );
    expect(await (await harness.open(packets, own)).begin(3, inputs)).toEqual(expected);
  });

  it("shows the effect of mistakes in the learner's rules, and stops if the kernel would reject them", async () => {
    const playMutated = async (
      original: string,
      replacement: string,
      ...script: (RegExp | string)[]
    ) => {
      const mutated = readReference(packets).replace(original, replacement);
      expect(mutated).not.toBe(readReference(packets));
      return (await play(await harness.open(packets, { [packets]: mutated }), 1, ...script)).slice(
        -2,
      );
    };
    expect(
      await playMutated('(1 / left).toFixed(10)', '(0.9).toFixed(10)', /^KUBE-SVC,/),
    ).toContainEqual(expect.stringMatching(/at random: 90% go to KUBE-SEP \(a\)/));
    expect(
      await playMutated('port.port}`;\n  if', 'port.port + 1}`;\n  if', /is sent to/),
    ).toContain('The packet is sent to 10.96.0.7:80. No web Pod has that address.');
    expect(await playMutated('-j DNAT --to-destination', '-j DNAT --to')).toEqual([
      expect.stringMatching(/can't use what your code returned \(IptablesError: line \d+: /),
      expect.stringMatching(/^The last call was/),
    ]);
  });
});
