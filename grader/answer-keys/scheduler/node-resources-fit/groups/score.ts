import type { Pod } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { scoreLeastAllocated } from '#exercise/scheduler/node-resources-fit';
import { attachCalls, batch, copyBack } from '#suite';
import { anyCases, createNodeInfo, createPod, describeCase, expectedScore } from '../any-pods.ts';
import { nodeInfo, pod, podWithInit } from '../objects.ts';
import { podVariants } from '../pod-variants.ts';
import { expectEach } from './expect-each.ts';

/**
 * Tests least-allocated scoring, which favors the nodes with the most resources left. A node's
 * score is the weighted average of each resource's free percentage once the new Pod is on it.
 * `nodeInfo` takes the node's allocatable resources, then its Pods.
 */
export function testScore(): void {
  const threeCpuPod = pod({ cpu: '1', memory: '2000' }, { cpu: '2', memory: '3000' });

  it('gives a higher score to a node with more left over (rules 12 and 13)', () => {
    const small = nodeInfo({ cpu: '4', memory: '10000' });
    const large = nodeInfo({ cpu: '6', memory: '10000' });
    expect(
      scoreLeastAllocated(threeCpuPod, [small, large]),
      'The first node scores 25 for cpu and 50 for memory. The second scores 50 and 50',
    ).toEqual([37, 50]);
    expect(
      scoreLeastAllocated(threeCpuPod, [large, small]),
      'The same nodes in reverse order',
    ).toEqual([50, 37]);
  });

  it("rounds down each resource's score, then the node's (rules 12 and 13)", () => {
    const info = nodeInfo({ cpu: '3', memory: '3' });
    expect(
      scoreLeastAllocated(pod({ cpu: '1', memory: '2' }), [info]),
      '66 for cpu and 33 for memory',
    ).toEqual([49]);
  });

  it('counts the requests of the Pods on the node (rule 12)', () => {
    const nodes = [
      nodeInfo({ cpu: '10', memory: '20000' }, pod({ cpu: '3', memory: '0' })),
      nodeInfo({ cpu: '10', memory: '50000' }, pod({ cpu: '3', memory: '5000' })),
    ];
    expect(
      scoreLeastAllocated(threeCpuPod, nodes),
      'The first node scores 40 for cpu and 75 for memory. The second scores 40 and 80',
    ).toEqual([57, 60]);
  });

  it('counts a Pod on the node that is being deleted (rules 4 and 12)', () => {
    const terminating: Pod = {
      ...pod({ cpu: '3', memory: '0' }),
      metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' },
    };
    const info = nodeInfo({ cpu: '10', memory: '20000' }, terminating);
    expect(scoreLeastAllocated(threeCpuPod, [info]), '40 for cpu and 75 for memory').toEqual([57]);
  });

  it('counts every kind of Pod on the node (rules 4 and 12)', () => {
    const calls = podVariants(pod({ cpu: '3', memory: '0' })).map(([description, testPod]) => {
      const nodes = [nodeInfo({ cpu: '10', memory: '20000' }, testPod)];
      return [
        `The node has a Pod ${description}: 40 for cpu and 75 for memory`,
        threeCpuPod,
        nodes,
      ] as const;
    });
    expectEach(scoreLeastAllocated, calls, [57]);
  });

  it('scores every node in a large cluster (rule 13)', () => {
    const nodes = Array.from({ length: 110 }, () => nodeInfo({ cpu: '4' }));
    attachCalls(() => [
      'scoreLeastAllocated(pod, nodeInfos), with 110 empty 4-CPU nodes and a Pod that requests 3 CPUs',
    ]);
    expect(scoreLeastAllocated(threeCpuPod, nodes)[109], "The last node's score").toBe(25);
  });

  it("uses the node's allocatable resources as its capacity (rules 5 and 12)", () => {
    const allocatable = { cpu: '4', memory: '10000' };
    const status = { allocatable, capacity: { cpu: '6', memory: '20000' } };
    expect(
      scoreLeastAllocated(threeCpuPod, [{ node: { status }, pods: [] }]),
      '25 for cpu and 50 for memory',
    ).toEqual([37]);
  });

  it('multiplies by 100 before dividing, to avoid rounding errors (rule 12)', () => {
    const info = nodeInfo({ cpu: '1' });
    expect(scoreLeastAllocated(pod({ cpu: '900m' }), [info], { cpu: 1 })).toEqual([10]);
    expect(scoreLeastAllocated(pod({ cpu: '430m' }), [info], { cpu: 1 })).toEqual([57]);
    expect(scoreLeastAllocated(pod({ cpu: '710m' }), [info], { cpu: 1 })).toEqual([29]);
  });

  it('counts a resource more if it has a higher weight (rule 13)', () => {
    const nodes = [nodeInfo({ cpu: '4', memory: '10000' })];
    expect(
      scoreLeastAllocated(threeCpuPod, nodes, { memory: 2, cpu: 1 }),
      '25 for cpu, and 50 for memory with weight 2',
    ).toEqual([41]);
    expect(scoreLeastAllocated(threeCpuPod, nodes, { cpu: 1 }), 'Only cpu has a weight').toEqual([
      25,
    ]);
  });

  it('scores an overcommitted resource as 0, never less (rule 12)', () => {
    const nodes = [
      nodeInfo({ cpu: '4', memory: '10000' }, pod({ cpu: '3', memory: '0' })),
      nodeInfo({ cpu: '4', memory: '10000' }, pod({ cpu: '3', memory: '5000' })),
    ];
    expect(
      scoreLeastAllocated(pod({ cpu: '3', memory: '0' }), nodes),
      'The first node scores 0 for cpu and 100 for memory. The second scores 0 and 50',
    ).toEqual([50, 25]);
  });

  it('treats a container with no requests as requesting 100m and 200Mi (rule 14)', () => {
    const noRequests = pod({});
    const nodeWith = (...pods: Pod[]) => nodeInfo({ cpu: '1', memory: '2000Mi' }, ...pods);
    expect(
      scoreLeastAllocated(noRequests, [nodeWith()]),
      'The new Pod has such a container, and the node is empty',
    ).toEqual([90]);
    expect(
      scoreLeastAllocated(noRequests, [nodeWith(noRequests, pod({}, {}))]),
      'The node has three such containers, and each one also counts as 100m and 200Mi',
    ).toEqual([60]);
    expect(
      scoreLeastAllocated(pod({ cpu: '500m' }), [nodeWith()]),
      'Only the memory request is missing',
    ).toEqual([70]);
    expect(
      scoreLeastAllocated(pod({ cpu: '0', memory: '0' }), [nodeWith()]),
      'Requests of 0',
    ).toEqual([100]);
  });

  it("leaves out the weight of a resource that doesn't count (rule 13)", () => {
    expect(
      scoreLeastAllocated(threeCpuPod, [nodeInfo({ memory: '10000' })]),
      'The node has no cpu',
    ).toEqual([50]);
    expect(
      scoreLeastAllocated(threeCpuPod, [{ node: {}, pods: [] }]),
      'The node has no resources',
    ).toEqual([0]);
    const weights = { cpu: 1, memory: 1, 'example.com/gpu': 1 };
    const info = nodeInfo({ cpu: '6', memory: '10000', 'example.com/gpu': '10' });
    expect(scoreLeastAllocated(threeCpuPod, [info], weights), 'The Pod requests no GPU').toEqual([
      50,
    ]);
    const twoGpuPod = pod({ cpu: '3', memory: '5000', 'example.com/gpu': '2' });
    expect(
      scoreLeastAllocated(twoGpuPod, [info], weights),
      'The Pod requests 2 of 10 GPUs',
    ).toEqual([60]);
  });

  it('skips a resource that the node lists as 0 (rule 13)', () => {
    expect(scoreLeastAllocated(threeCpuPod, [nodeInfo({ cpu: '0', memory: '10000' })])).toEqual([
      50,
    ]);
  });

  it('scores a resource that no Pod requests as entirely free (rules 12 and 13)', () => {
    const info = nodeInfo({ cpu: '6', 'ephemeral-storage': '1Gi' });
    expect(
      scoreLeastAllocated(threeCpuPod, [info], { cpu: 1, 'ephemeral-storage': 1 }),
      '50 for cpu and 100 for ephemeral-storage',
    ).toEqual([75]);
  });

  it("counts the cpu of the node's Pods even if the new Pod requests 0 (rules 12 and 13)", () => {
    const info = nodeInfo({ cpu: '4' }, pod({ cpu: '3' }));
    expect(scoreLeastAllocated(pod({ cpu: '0' }), [info])).toEqual([25]);
  });

  it("scores an extended resource using its weight and the node's Pods (rules 12 and 13)", () => {
    const gpus = (count: string) => pod({ cpu: '0', 'example.com/gpu': count });
    const nodes = [
      nodeInfo({ cpu: '1', 'example.com/gpu': '10' }, gpus('6')),
      nodeInfo({ cpu: '1' }),
    ];
    expect(
      scoreLeastAllocated(gpus('2'), nodes, { cpu: 1, 'example.com/gpu': 3 }),
      'The first node scores 100 for cpu and 20 for GPUs, with weight 3. The second has no GPUs',
    ).toEqual([40, 100]);
  });

  it('includes init containers and overhead, with the scoring defaults (rules 12 and 14)', () => {
    const { spec } = podWithInit([{ name: 'proxy', restartPolicy: 'Always' }], { cpu: '100m' });
    const testPod: Pod = { spec: { ...spec!, overhead: { cpu: '50m' } } };
    expect(
      scoreLeastAllocated(testPod, [nodeInfo({ cpu: '1' }, testPod)], { cpu: 1 }),
      'Each of the two Pods counts as 250m',
    ).toEqual([50]);
  });

  it("handles byte counts that don't fit in 32 bits (rule 12)", () => {
    const info = nodeInfo({ memory: '4Ti' }, pod({ memory: '2Ti' }));
    expect(scoreLeastAllocated(pod({ memory: '1Ti' }), [info])).toEqual([25]);
  });

  it('returns no scores if there are no nodes', () => {
    expect(scoreLeastAllocated(threeCpuPod, [])).toEqual([]);
  });

  it("doesn't modify the Pod or the nodes", () => {
    const nodes = [nodeInfo({ cpu: '4' }, pod({}), pod({ cpu: '1' })), nodeInfo({ cpu: '8' })];
    const before = [threeCpuPod, nodes, { cpu: 2 }];
    expect(
      copyBack(scoreLeastAllocated, ...before).args,
      'Your code modified its arguments',
    ).toEqual(before);
  });

  it('handles random Pods and nodes', () => {
    const property = fc.property(anyCases, (cases) => {
      const outcomes = batch(
        scoreLeastAllocated,
        cases.map(({ life, nodes, weights }) => [
          createPod(life),
          nodes.map(createNodeInfo),
          weights,
        ]),
      );
      for (const [i, testCase] of cases.entries()) {
        const outcome = outcomes[i]!;
        if ('error' in outcome) throw outcome.error;
        const scores = testCase.nodes.map((info) => expectedScore(testCase, info));
        const message = `The weights are ${JSON.stringify(testCase.weights)}. ${describeCase(testCase.life, ...testCase.nodes)}`;
        expect(outcome.value, message).toEqual(scores);
      }
    });
    fc.assert(property, { numRuns: 1 });
  });
}
