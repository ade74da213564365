import type { Pod } from 'course/kit';
import * as fc from 'fast-check';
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
    const scores = scoreLeastAllocated(threeCpuPod, [small, large]);
    if (Number.isNaN(scores?.[0]))
      expect(
        scores,
        'Rule 12: The nodes have no Pods yet, so requestsOn returns {}, and 0 of each resource is used. Arithmetic on undefined results in NaN',
      ).toEqual([37, 50]);
    // These come from the right resource scores, if their average isn't rounded down or is a sum.
    const rules = [37.5, 38, 75].includes(scores?.[0] ?? 0) ? 'Rules 13 and 12' : 'Rules 12 and 13';
    expect(
      scores,
      `${rules}: With the new Pod, the first node has 25% of its CPU and 50% of its memory left: ⌊(25 + 50) / 2⌋ = 37. The second has 50% of each left`,
    ).toEqual([37, 50]);
    expect(
      scoreLeastAllocated(threeCpuPod, [large, small]),
      'With the new Pod, the first node has 50% of its CPU and memory left. The second has 25% and 50%. Scores are in the order of nodeInfos',
    ).toEqual([50, 37]);
  });

  it("rounds down each resource's score, then the node's (rules 12 and 13)", () => {
    const info = nodeInfo({ cpu: '3', memory: '3' });
    expect(
      scoreLeastAllocated(pod({ cpu: '1', memory: '2' }), [info]),
      '2/3 of the CPU and 1/3 of the memory are left, which score 66 and 33. The node scores ⌊(66 + 33) / 2⌋ = 49',
    ).toEqual([49]);
  });

  it('counts the requests of the Pods on the node (rule 12)', () => {
    const nodes = [
      nodeInfo({ cpu: '10', memory: '20000' }, pod({ cpu: '3', memory: '0' })),
      nodeInfo({ cpu: '10', memory: '50000' }, pod({ cpu: '3', memory: '5000' })),
    ];
    expect(
      scoreLeastAllocated(threeCpuPod, nodes),
      'Each node already has a Pod. With that and the new Pod, the first has 40% of its CPU and 75% of its memory left, and the second 40% and 80%. They score ⌊(40 + 75) / 2⌋ = 57 and (40 + 80) / 2 = 60',
    ).toEqual([57, 60]);
  });

  it('counts a Pod on the node that is being deleted (rules 4 and 12)', () => {
    const terminating: Pod = {
      ...pod({ cpu: '3', memory: '0' }),
      metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' },
    };
    const info = nodeInfo({ cpu: '10', memory: '20000' }, terminating);
    expect(
      scoreLeastAllocated(threeCpuPod, [info]),
      'The terminating Pod and the new Pod leave 40% of the CPU and 75% of the memory: ⌊(40 + 75) / 2⌋ = 57',
    ).toEqual([57]);
  });

  it('counts every kind of Pod on the node (rules 4 and 12)', () => {
    const calls = podVariants(pod({ cpu: '3', memory: '0' })).map(([description, testPod]) => {
      const nodes = [nodeInfo({ cpu: '10', memory: '20000' }, testPod)];
      return [
        `The node has a Pod ${description}. With that and the new Pod, 40% of the CPU and 75% of the memory are left: ⌊(40 + 75) / 2⌋ = 57`,
        threeCpuPod,
        nodes,
      ] as const;
    });
    expectEach(scoreLeastAllocated, calls, [57]);
  });

  it("uses the node's allocatable resources as its capacity (rules 5 and 12)", () => {
    const allocatable = { cpu: '4', memory: '10000' };
    const status = { allocatable, capacity: { cpu: '6', memory: '20000' } };
    expect(
      scoreLeastAllocated(threeCpuPod, [{ node: { status }, pods: [] }]),
      'The new Pod leaves 25% of the allocatable CPU and 50% of the allocatable memory: ⌊(25 + 50) / 2⌋ = 37',
    ).toEqual([37]);
  });

  it('counts a resource more if it has a higher weight (rule 13)', () => {
    const nodes = [nodeInfo({ cpu: '4', memory: '10000' })];
    expect(
      scoreLeastAllocated(threeCpuPod, nodes, { memory: 2, cpu: 1 }),
      'CPU scores 25 with weight 1, and memory scores 50 with weight 2, so the node scores ⌊(25 + 2 · 50) / 3⌋ = 41',
    ).toEqual([41]);
    expect(
      scoreLeastAllocated(threeCpuPod, nodes, { cpu: 1 }),
      'Only CPU has a weight, and 25% of it is left',
    ).toEqual([25]);
  });

  it('scores an overcommitted resource as 0, never less (rule 12)', () => {
    const nodes = [
      nodeInfo({ cpu: '4', memory: '10000' }, pod({ cpu: '3', memory: '0' })),
      nodeInfo({ cpu: '4', memory: '10000' }, pod({ cpu: '3', memory: '5000' })),
    ];
    const scores = scoreLeastAllocated(pod({ cpu: '3', memory: '0' }), nodes);
    const cause =
      String(scores) === '100,50'
        ? 'Rules 13 and 12: Your scores leave CPU out of the average, but a score of 0 still counts.'
        : 'Rule 12:';
    expect(
      scores,
      `${cause} On both nodes, the Pods would request 6 of 4 CPUs, so CPU scores 0. Memory scores 100 and 50, so the nodes score (0 + 100) / 2 = 50 and (0 + 50) / 2 = 25`,
    ).toEqual([50, 25]);
  });

  it('treats a container with no requests as requesting 100m and 200Mi (rule 14)', () => {
    const noRequests = pod({});
    const nodeWith = (...pods: Pod[]) => nodeInfo({ cpu: '1', memory: '2000Mi' }, ...pods);
    expect(
      scoreLeastAllocated(noRequests, [nodeWith()]),
      "The new Pod's container counts as 100m and 200Mi, which leaves 90% of the empty node's 1000m and 2000Mi",
    ).toEqual([90]);
    expect(
      scoreLeastAllocated(noRequests, [nodeWith(noRequests, pod({}, {}))]),
      "The node's Pods have three containers without requests, and the new Pod has one. They count as 400m and 800Mi, which leaves 60% of each resource",
    ).toEqual([60]);
    expect(
      scoreLeastAllocated(pod({ cpu: '500m' }), [nodeWith()]),
      'The new Pod requests 500m of 1000m, so CPU scores 50. Its missing memory request counts as 200Mi of 2000Mi, which scores 90. The node scores (50 + 90) / 2 = 70',
    ).toEqual([70]);
    expect(
      scoreLeastAllocated(pod({ cpu: '0', memory: '0' }), [nodeWith()]),
      "Rules 12 and 14: This is the ordinary case: the new Pod's requests are 0 rather than missing, so the whole node is left",
    ).toEqual([100]);
  });

  it("leaves out the weight of a resource that doesn't count (rule 13)", () => {
    expect(
      scoreLeastAllocated(threeCpuPod, [nodeInfo({ memory: '10000' })]),
      'The node has no CPU, so only memory counts, and it scores 50',
    ).toEqual([50]);
    expect(
      scoreLeastAllocated(threeCpuPod, [{ node: {}, pods: [] }]),
      'The node lists no resources, so none of them counts, and there is no sum of weights to divide by',
    ).toEqual([0]);
    const weights = { cpu: 1, memory: 1, 'example.com/gpu': 1 };
    const info = nodeInfo({ cpu: '6', memory: '10000', 'example.com/gpu': '10' });
    expect(
      scoreLeastAllocated(threeCpuPod, [info], weights),
      'GPUs have a weight, but the Pod requests none, so only CPU and memory count. Both score 50',
    ).toEqual([50]);
    const twoGpuPod = pod({ cpu: '3', memory: '5000', 'example.com/gpu': '2' });
    expect(
      scoreLeastAllocated(twoGpuPod, [info], weights),
      'This is the ordinary case, where every resource counts. The Pod requests 2 of 10 GPUs, so GPUs score 80. CPU and memory both score 50, so the node scores (50 + 50 + 80) / 3 = 60',
    ).toEqual([60]);
  });

  it('multiplies by 100 before dividing, to avoid rounding errors (rule 12)', () => {
    const info = nodeInfo({ cpu: '1' });
    expect(
      scoreLeastAllocated(pod({ cpu: '900m' }), [info], { cpu: 1 }),
      '100m of 1000m are left, and 100 · 100 / 1000 is exactly 10',
    ).toEqual([10]);
    expect(
      scoreLeastAllocated(pod({ cpu: '430m' }), [info], { cpu: 1 }),
      '570m of 1000m are left, and 100 · 570 / 1000 is exactly 57. In floating point, 0.57 · 100 is slightly less',
    ).toEqual([57]);
    expect(
      scoreLeastAllocated(pod({ cpu: '710m' }), [info], { cpu: 1 }),
      '290m of 1000m are left, and 100 · 290 / 1000 is exactly 29. In floating point, 0.29 · 100 is slightly less',
    ).toEqual([29]);
  });

  it('skips a resource that the node lists as 0 (rule 13)', () => {
    expect(
      scoreLeastAllocated(threeCpuPod, [nodeInfo({ cpu: '0', memory: '10000' })]),
      'The node has 0 CPUs, so only memory counts, and it scores 50',
    ).toEqual([50]);
  });

  it('scores every node in a large cluster (rule 13)', () => {
    const nodes = Array.from({ length: 110 }, () => nodeInfo({ cpu: '4' }));
    attachCalls(() => [
      'scoreLeastAllocated(pod, nodeInfos), with 110 empty 4-CPU nodes and a Pod that requests 3 CPUs',
    ]);
    expect(
      scoreLeastAllocated(threeCpuPod, nodes)[109],
      "Each node has 25% of its CPU left. Compared: the last node's score",
    ).toBe(25);
  });

  it('scores a resource that no Pod requests as entirely free (rules 12 and 13)', () => {
    const info = nodeInfo({ cpu: '6', 'ephemeral-storage': '1Gi' });
    expect(
      scoreLeastAllocated(threeCpuPod, [info], { cpu: 1, 'ephemeral-storage': 1 }),
      'Rule 12: CPU scores 50. No Pod requests ephemeral-storage, so it scores 100. The node scores (50 + 100) / 2 = 75',
    ).toEqual([75]);
  });

  it("counts the cpu of the node's Pods even if the new Pod requests 0 (rules 12 and 13)", () => {
    const info = nodeInfo({ cpu: '4' }, pod({ cpu: '3' }));
    expect(
      scoreLeastAllocated(pod({ cpu: '0' }), [info]),
      "Rule 12: The node's Pod requests 3 of 4 CPUs, which leaves 25%",
    ).toEqual([25]);
  });

  it("scores an extended resource using its weight and the node's Pods (rules 12 and 13)", () => {
    const gpus = (count: string) => pod({ cpu: '0', 'example.com/gpu': count });
    const nodes = [
      nodeInfo({ cpu: '1', 'example.com/gpu': '10' }, gpus('6')),
      nodeInfo({ cpu: '1' }),
    ];
    expect(
      scoreLeastAllocated(gpus('2'), nodes, { cpu: 1, 'example.com/gpu': 3 }),
      'On the first node, CPU scores 100 and GPUs score 20: (100 + 3 · 20) / 4 = 40. The second has no GPUs, so only CPU counts',
    ).toEqual([40, 100]);
  });

  it('includes init containers and overhead, with the scoring defaults (rules 12 and 14)', () => {
    const { spec } = podWithInit([{ name: 'proxy', restartPolicy: 'Always' }], { cpu: '100m' });
    const testPod: Pod = { spec: { ...spec!, overhead: { cpu: '50m' } } };
    expect(
      scoreLeastAllocated(testPod, [nodeInfo({ cpu: '1' }, testPod)], { cpu: 1 }),
      "Both Pods count as 250m of the node's 1000m: 100m for the container, 100m by default for the sidecar, and 50m of overhead",
    ).toEqual([50]);
  });

  it("handles byte counts that don't fit in 32 bits (rule 12)", () => {
    const info = nodeInfo({ memory: '4Ti' }, pod({ memory: '2Ti' }));
    expect(
      scoreLeastAllocated(pod({ memory: '1Ti' }), [info]),
      "The two Pods request 3Ti of the node's 4Ti of memory, which leaves 25%",
    ).toEqual([25]);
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

  it('handles random Pods and nodes', async () => {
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
        expect(outcome.value, `${message}. Compared: the result of scoreLeastAllocated`).toEqual(
          scores,
        );
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
