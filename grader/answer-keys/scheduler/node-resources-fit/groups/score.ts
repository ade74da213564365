import type { Pod } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { scoreLeastAllocated } from '#exercise/scheduler/node-resources-fit';
import { attachCalls, batch, copyBack } from '#suite';
import { anyCases, describeCase, nodeOf, podOf, scoreOf } from '../any-pods.ts';
import { listKindsOf } from '../kinds-of-pods.ts';
import { nodeInfo, pod, startingPod } from '../objects.ts';
import { expectEach } from './expect-each.ts';

/** Checks how many points each node gets for what would be left on it. */
export function checkScore(): void {
  const three = pod({ cpu: '1', memory: '2000' }, { cpu: '2', memory: '3000' });

  it('the more is left on a node, the higher is its score (rules 12 and 13)', () => {
    const small = nodeInfo({ cpu: '4', memory: '10000' });
    const large = nodeInfo({ cpu: '6', memory: '10000' });
    expect(
      scoreLeastAllocated(three, [small, large]),
      'The first node has 25 for cpu and 50 for memory, the second has 50 and 50',
    ).toEqual([37, 50]);
    expect(scoreLeastAllocated(three, [large, small]), 'The same nodes in the other order').toEqual(
      [50, 37],
    );
  });

  it('the score of each resource is rounded down, and then that of the node (rules 12 and 13)', () => {
    const on = nodeInfo({ cpu: '3', memory: '3' });
    expect(
      scoreLeastAllocated(pod({ cpu: '1', memory: '2' }), [on]),
      '66 for cpu and 33 for memory',
    ).toEqual([49]);
  });

  it('the requests of the Pods on the node count (rule 12)', () => {
    const nodes = [
      nodeInfo({ cpu: '10', memory: '20000' }, pod({ cpu: '3', memory: '0' })),
      nodeInfo({ cpu: '10', memory: '50000' }, pod({ cpu: '3', memory: '5000' })),
    ];
    expect(
      scoreLeastAllocated(three, nodes),
      'The first node has 40 for cpu and 75 for memory, the second has 40 and 80',
    ).toEqual([57, 60]);
  });

  it('a Pod on the node counts here, too, while it is being deleted (rules 4 and 12)', () => {
    const leaving: Pod = {
      ...pod({ cpu: '3', memory: '0' }),
      metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' },
    };
    const on = nodeInfo({ cpu: '10', memory: '20000' }, leaving);
    expect(scoreLeastAllocated(three, [on]), '40 for cpu and 75 for memory').toEqual([57]);
  });

  it('every kind of Pod on the node counts here, too (rules 4 and 12)', () => {
    const calls = listKindsOf(pod({ cpu: '3', memory: '0' })).map(([words, who]) => {
      const nodes = [nodeInfo({ cpu: '10', memory: '20000' }, who)];
      return [`On the node is a Pod ${words}: 40 for cpu and 75 for memory`, three, nodes] as const;
    });
    expectEach(scoreLeastAllocated, calls, [57]);
  });

  it('every node gets its score, also the last of many (rule 13)', () => {
    const nodes = Array.from({ length: 110 }, () => nodeInfo({ cpu: '4' }));
    attachCalls(() => [
      'scoreLeastAllocated(pod, nodeInfos), with 110 empty nodes of 4 CPUs and a Pod that requests 3',
    ]);
    expect(scoreLeastAllocated(three, nodes)[109], 'The score of the last node').toBe(25);
  });

  it('the capacity is the allocatable amount here, too (rules 5 and 12)', () => {
    const allocatable = { cpu: '4', memory: '10000' };
    const status = { allocatable, capacity: { cpu: '6', memory: '20000' } };
    expect(
      scoreLeastAllocated(three, [{ node: { status }, pods: [] }]),
      '25 for cpu and 50 for memory',
    ).toEqual([37]);
  });

  it('100 · left is divided by the capacity, so that nothing is lost (rule 12)', () => {
    const on = nodeInfo({ cpu: '1' });
    expect(scoreLeastAllocated(pod({ cpu: '900m' }), [on], { cpu: 1 })).toEqual([10]);
    expect(scoreLeastAllocated(pod({ cpu: '430m' }), [on], { cpu: 1 })).toEqual([57]);
    expect(scoreLeastAllocated(pod({ cpu: '710m' }), [on], { cpu: 1 })).toEqual([29]);
  });

  it('a resource with a higher weight counts more (rule 13)', () => {
    const nodes = [nodeInfo({ cpu: '4', memory: '10000' })];
    expect(
      scoreLeastAllocated(three, nodes, { memory: 2, cpu: 1 }),
      '25 for cpu, and twice 50 for memory',
    ).toEqual([41]);
    expect(scoreLeastAllocated(three, nodes, { cpu: 1 }), 'Only cpu has a weight').toEqual([25]);
  });

  it('a resource of which too much is requested scores 0, and not less (rule 12)', () => {
    const nodes = [
      nodeInfo({ cpu: '4', memory: '10000' }, pod({ cpu: '3', memory: '0' })),
      nodeInfo({ cpu: '4', memory: '10000' }, pod({ cpu: '3', memory: '5000' })),
    ];
    expect(
      scoreLeastAllocated(pod({ cpu: '3', memory: '0' }), nodes),
      'The first node has 0 for cpu and 100 for memory, the second has 0 and 50',
    ).toEqual([50, 25]);
  });

  it('a container without requests counts with 100m and 200Mi (rule 14)', () => {
    const silent = pod({});
    const on = (...pods: Pod[]) => nodeInfo({ cpu: '1', memory: '2000Mi' }, ...pods);
    expect(
      scoreLeastAllocated(silent, [on()]),
      'The new Pod has such a container, and the node is empty',
    ).toEqual([90]);
    expect(
      scoreLeastAllocated(silent, [on(silent, pod({}, {}))]),
      'The node has three such containers, and each of them counts with 100m and 200Mi, too',
    ).toEqual([60]);
    expect(
      scoreLeastAllocated(pod({ cpu: '500m' }), [on()]),
      'Only the request for memory is missing',
    ).toEqual([70]);
    expect(scoreLeastAllocated(pod({ cpu: '0', memory: '0' }), [on()]), 'Requests of 0').toEqual([
      100,
    ]);
  });

  it('a resource that does not count adds no weight (rule 13)', () => {
    expect(
      scoreLeastAllocated(three, [nodeInfo({ memory: '10000' })]),
      'The node has no cpu',
    ).toEqual([50]);
    expect(scoreLeastAllocated(three, [{ node: {}, pods: [] }]), 'The node has nothing').toEqual([
      0,
    ]);
    const weights = { cpu: 1, memory: 1, 'example.com/gpu': 1 };
    const on = nodeInfo({ cpu: '6', memory: '10000', 'example.com/gpu': '10' });
    expect(scoreLeastAllocated(three, [on], weights), 'The Pod requests no GPU').toEqual([50]);
    const two = pod({ cpu: '3', memory: '5000', 'example.com/gpu': '2' });
    expect(scoreLeastAllocated(two, [on], weights), 'The Pod requests 2 of 10 GPUs').toEqual([60]);
  });

  it('a resource of which the node lists 0 does not count (rule 13)', () => {
    expect(scoreLeastAllocated(three, [nodeInfo({ cpu: '0', memory: '10000' })])).toEqual([50]);
  });

  it('a resource that no Pod requests is all left (rules 12 and 13)', () => {
    const on = nodeInfo({ cpu: '6', 'ephemeral-storage': '1Gi' });
    expect(
      scoreLeastAllocated(three, [on], { cpu: 1, 'ephemeral-storage': 1 }),
      '50 for cpu and 100 for ephemeral-storage',
    ).toEqual([75]);
  });

  it('a request of 0 for cpu still counts with the Pods on the node (rules 12 and 13)', () => {
    const on = nodeInfo({ cpu: '4' }, pod({ cpu: '3' }));
    expect(scoreLeastAllocated(pod({ cpu: '0' }), [on])).toEqual([25]);
  });

  it('a resource that is not ordinary counts with its weight, and with the Pods on the node (rules 12 and 13)', () => {
    const gpus = (count: string) => pod({ cpu: '0', 'example.com/gpu': count });
    const nodes = [
      nodeInfo({ cpu: '1', 'example.com/gpu': '10' }, gpus('6')),
      nodeInfo({ cpu: '1' }),
    ];
    expect(
      scoreLeastAllocated(gpus('2'), nodes, { cpu: 1, 'example.com/gpu': 3 }),
      'The first node has 100 for cpu and three times 20 for GPUs. The second has no GPUs',
    ).toEqual([40, 100]);
  });

  it('init containers and overhead count here, too, with the defaults (rules 12 and 14)', () => {
    const { spec } = startingPod([{ name: 'proxy', restartPolicy: 'Always' }], { cpu: '100m' });
    const who: Pod = { spec: { ...spec!, overhead: { cpu: '50m' } } };
    expect(
      scoreLeastAllocated(who, [nodeInfo({ cpu: '1' }, who)], { cpu: 1 }),
      'Each of the two Pods counts with 250m',
    ).toEqual([50]);
  });

  it('a node can have more bytes than 32 bits can count (rule 12)', () => {
    const on = nodeInfo({ memory: '4Ti' }, pod({ memory: '2Ti' }));
    expect(scoreLeastAllocated(pod({ memory: '1Ti' }), [on])).toEqual([25]);
  });

  it('without nodes there are no scores', () => {
    expect(scoreLeastAllocated(three, [])).toEqual([]);
  });

  it('neither the Pod nor the nodes are changed', () => {
    const nodes = [nodeInfo({ cpu: '4' }, pod({}), pod({ cpu: '1' })), nodeInfo({ cpu: '8' })];
    const before = [three, nodes, { cpu: 2 }];
    expect(
      copyBack(scoreLeastAllocated, ...before).args,
      'Your code changed its arguments',
    ).toEqual(before);
  });

  it('random Pods and nodes', () => {
    const property = fc.property(anyCases, (cases) => {
      const answers = batch(
        scoreLeastAllocated,
        cases.map(({ life, nodes, weights }) => [podOf(life), nodes.map(nodeOf), weights]),
      );
      for (const [i, one] of cases.entries()) {
        const answer = answers[i]!;
        if ('error' in answer) throw answer.error;
        const scores = one.nodes.map((on) => scoreOf(one, on));
        const about = `The weights are ${JSON.stringify(one.weights)}. ${describeCase(one.life, ...one.nodes)}`;
        expect(answer.value, about).toEqual(scores);
      }
    });
    fc.assert(property, { numRuns: 1 });
  });
}
