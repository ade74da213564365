import type { Pod } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  filterResources,
  type InsufficientResource,
  insufficientResources,
} from '#exercise/scheduler/node-resources-fit';
import { attachCalls, batch, copyBack } from '#suite';
import {
  anySingleContainerCases,
  createNodeInfo,
  createPod,
  describeCase,
  getAllocatable,
  peakRequest,
  resources,
  totalRequest,
} from '../any-pods.ts';
import { container, gi, nodeInfo, pod, podWithInit } from '../objects.ts';
import { podVariants } from '../pod-variants.ts';
import { expectEach } from './expect-each.ts';
import { testRowAmounts } from './row-amounts.ts';
import { cpuRequest, expectRows, shortage, sortRows, tooManyPods } from './rows.ts';

/**
 * Tests which of a node's resources are insufficient for a Pod. `nodeInfo` takes the node's
 * allocatable resources, then its Pods. `shortage('cpu', 700, 3500, 4000)` is the expected row for
 * 700 millicores requested, 3500 used and 4000 allocatable.
 */
export function testInsufficientResources(): void {
  it("reports a resource when the node's Pods leave too little for the new one (rules 1 and 4)", () => {
    const info = nodeInfo({ cpu: '4' }, pod({ cpu: '3500m' }));
    expectWithFreeSlots(
      insufficientResources(pod({ cpu: '700m' }), info),
      'The node has 4000m of CPU and its Pod uses 3500m, which leaves 500m. The new Pod requests 700m',
      [shortage('cpu', 700, 3500, 4000)],
    );
    expectWithFreeSlots(
      insufficientResources(pod({ cpu: '400m' }), info),
      'This is the ordinary case of a Pod that fits. The node has 500m of CPU left, and the new Pod requests 400m',
      [],
    );
    const gpu = pod({ 'example.com/gpu': '1' });
    expectRows(
      insufficientResources(gpu, nodeInfo({ 'example.com/gpu': '1' }, gpu)),
      [shortage('example.com/gpu', 1, 1, 1)],
      "Rule 1: The new Pod requests a GPU, but the node's only GPU is taken",
    );
  });

  it('accepts a Pod that requests exactly what is left (rule 1)', () => {
    const info = nodeInfo({ cpu: '4', memory: '8Gi' }, pod({ cpu: '3', memory: '4Gi' }));
    expectRows(
      insufficientResources(pod({ cpu: '1', memory: '4Gi' }), info),
      [],
      'The node has 1 CPU and 4Gi of memory left, and the new Pod requests exactly that',
    );
    expectRows(
      insufficientResources(pod({ cpu: '1001m' }), info),
      [shortage('cpu', 1001, 3000, 4000)],
      "This is the ordinary case of a Pod that doesn't fit. The node has 1000m of CPU left, and the new Pod requests 1001m",
    );
  });

  it("never reports a resource that the Pod doesn't request (rule 1)", () => {
    const full = nodeInfo({ cpu: '1', memory: '1Gi' }, pod({ cpu: '2', memory: '4Gi' }));
    expectRows(
      insufficientResources(pod(), full),
      [],
      'The node is overfull, but the new Pod (the first argument) has no containers, so it requests nothing',
    );
    expectRows(
      insufficientResources(pod({ cpu: '0' }), full),
      [],
      'The node is overfull, but the new Pod requests 0 CPUs',
    );
    expectRows(
      insufficientResources(pod({ memory: '1' }), full),
      [shortage('memory', 1, 4 * gi, gi)],
      'The node is out of both CPU and memory. The new Pod requests only memory, so that is an ordinary shortage',
    );
  });

  it('requires a Pod slot even for a Pod with no requests (rule 2)', () => {
    const [one, two] = [nodeInfo({ pods: '2' }, pod()), nodeInfo({ pods: '2' }, pod(), pod())];
    expectRows(
      insufficientResources(pod(), one),
      [],
      'This is the ordinary case: the node has 2 Pod slots and 1 Pod, so one slot is free',
    );
    expectRows(
      insufficientResources(pod(), two),
      [tooManyPods(2, 2)],
      'The node has 2 Pod slots and 2 Pods, so no slot is free',
    );
    expectRows(
      insufficientResources({}, { node: {}, pods: [] }),
      [tooManyPods(0, 0)],
      "The node doesn't list `pods`, so it has 0 Pod slots",
    );
  });

  testRowAmounts();

  it('lists every insufficient resource, in order (rules 2 and 3)', () => {
    const request = { 'ephemeral-storage': '3', memory: '2', cpu: '1m', 'example.com/gpu': '4' };
    expectRows(
      insufficientResources(pod(request), nodeInfo({ pods: '0' })),
      [
        tooManyPods(0, 0),
        shortage('cpu', 1, 0, 0),
        shortage('memory', 2, 0, 0),
        shortage('ephemeral-storage', 3, 0, 0),
        shortage('example.com/gpu', 4, 0, 0),
      ],
      'Rule 3: The node has 0 Pod slots, and none of the four resources that the Pod requests',
    );
  });

  it('counts Pods on the node that are still starting or being deleted (rules 2 and 4)', () => {
    const waiting: Pod = { ...pod({ cpu: '1' }), status: { phase: 'Pending' } };
    const terminating: Pod = {
      ...pod({ cpu: '2' }),
      metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' },
      status: { phase: 'Running' },
    };
    const info = nodeInfo({ cpu: '3', pods: '2' }, waiting, terminating);
    expectRows(
      insufficientResources(pod({ cpu: '1' }), info),
      [tooManyPods(2, 2), shortage('cpu', 1000, 3000, 3000)],
      "Rules 4 and 2: The node's 2 slots and 3 CPUs are taken by a Pending Pod (1 CPU) and a terminating Pod (2 CPUs)",
    );
  });

  it('treats every kind of Pod the same (rules 1, 2 and 4)', () => {
    const base = pod({ cpu: '1' });
    const fullNodeWith = (testPod: Pod) => nodeInfo({ cpu: '1', pods: '1' }, testPod);
    const calls = podVariants(base).flatMap(([description, testPod]) => [
      [
        `Rules 4 and 2: The node's only slot and CPU are taken by a Pod ${description}`,
        base,
        fullNodeWith(testPod),
      ] as const,
      [
        `Rules 1 and 2: The node's only slot and CPU are taken, and the new Pod is one ${description}`,
        testPod,
        fullNodeWith(base),
      ] as const,
    ]);
    expectEach(insufficientResources, calls, [
      tooManyPods(1, 1),
      shortage('cpu', 1000, 1000, 1000),
    ]);
  });

  it('counts every Pod on a large node, down to the byte (rules 2 and 4)', () => {
    const many = Array.from({ length: 120 }, () => pod({ memory: '1000000001' }));
    const info = nodeInfo({ memory: '120000000120', pods: '250' }, ...many);
    attachCalls(() => [
      `insufficientResources(pod, nodeInfo)
  The node has 250 Pod slots and 120000000120 bytes of memory.
  Each of its 120 Pods requests 1000000001 bytes, and the new Pod requests 1.`,
    ]);
    expectRows(
      insufficientResources(pod({ memory: '1' }), info),
      [shortage('memory', 1, 120_000_000_120, 120_000_000_120)],
      "Rules 4 and 2: The node's 120 Pods use all of its memory, but not all 250 slots",
    );
  });

  it('handles a node with more Pods than slots (rule 2)', () => {
    const info = nodeInfo({ pods: '1', cpu: '4' }, pod(), pod());
    expectRows(
      insufficientResources(pod({ cpu: '1' }), info),
      [tooManyPods(2, 1)],
      'The node has 1 Pod slot and 2 Pods',
    );
  });

  it('accepts a request of 0 for an extended resource too (rule 1)', () => {
    const info = nodeInfo({}, pod({ 'example.com/gpu': '1' }));
    expectRows(
      insufficientResources(pod({ 'example.com/gpu': '0' }), info),
      [],
      "The node's Pods use more GPUs than it has, but the new Pod requests 0",
    );
    expectRows(insufficientResources(pod(), info), [], "The new Pod doesn't mention the GPU");
  });

  it('keeps a separate total for each resource, whatever its name (rules 3 and 4)', () => {
    const [gpu, pages] = ['example.com/gpu', 'hugepages-2Mi'];
    const info = nodeInfo(
      { cpu: '4', [gpu]: '2', [pages]: '4' },
      pod({ [gpu]: '1' }),
      pod({ [pages]: '3' }),
      pod({ [gpu]: '1' }),
    );
    const rows = insufficientResources(pod({ cpu: '1', [pages]: '2', [gpu]: '1' }), info);
    expect(
      sortRows(rows),
      'The node has no GPU and 1 byte of huge pages left, but the Pod requests 1 and 2. Compared: the returned rows, sorted by resource',
    ).toEqual([shortage(gpu, 1, 2, 2), shortage(pages, 2, 3, 4)]);
  });

  it('uses podRequest for the new Pod (rule 4)', () => {
    const { spec } = podWithInit([container({ cpu: '2' })], { cpu: '1' }, { cpu: '1500m' });
    const testPod: Pod = { spec: { ...spec!, overhead: { cpu: '250m' } } };
    const tooMuch = shortage('cpu', cpuRequest(testPod), 0, 500);
    expectRows(
      insufficientResources(testPod, nodeInfo({ cpu: '500m' })),
      [tooMuch],
      `The node has 500m of CPU, and your podRequest returns ${tooMuch.requested}m for the new Pod`,
    );
  });

  it('counts a Pod on the node that has no requests as using nothing (rule 4)', () => {
    const all = { cpu: '1', memory: '1Gi' };
    expectRows(
      insufficientResources(pod(all), nodeInfo(all, pod({}))),
      [],
      "The new Pod requests the whole node, and the Pod that's already there requests nothing",
    );
  });

  it("doesn't apply the scoring defaults when checking the fit (rule 4)", () => {
    expectRows(
      insufficientResources(pod({}, {}), nodeInfo({ cpu: '1m', memory: '1Mi' })),
      [],
      "The new Pod's two containers request nothing",
    );
  });

  it('reports every reason through filterResources (rule 3)', () => {
    const info = nodeInfo({ pods: '1', cpu: '1' }, pod({ cpu: '1' }));
    expect(
      filterResources(pod({ memory: '1Gi', cpu: '1m' }), info),
      'The node has no Pod slot, CPU or memory left',
    ).toEqual({
      code: 'Unschedulable',
      reasons: ['Too many pods', 'Insufficient cpu', 'Insufficient memory'],
    });
    expect(
      filterResources(pod({ cpu: '1' }), nodeInfo({ cpu: '1' })),
      'Rule 1: This is the ordinary case of a Pod that fits. The node is empty, and has the 1 CPU that the Pod requests',
    ).toEqual({
      code: 'Success',
      reasons: [],
    });
  });

  it("doesn't modify the Pod or the node", () => {
    const before = [pod({ cpu: '2' }), nodeInfo({ cpu: '1' }, pod({ cpu: '1' }), pod({}))];
    expect(
      copyBack(insufficientResources, ...before).args,
      'Your code modified its arguments',
    ).toEqual(before);
  });

  it('handles random Pods and nodes', async () => {
    const property = fc.property(anySingleContainerCases, (cases) => {
      const outcomes = batch(
        insufficientResources,
        cases.map(({ life, nodes }) => [createPod(life), createNodeInfo(nodes[0]!)]),
      );
      for (const [i, { life, nodes }] of cases.entries()) {
        const outcome = outcomes[i]!;
        if ('error' in outcome) throw outcome.error;
        const info = nodes[0]!;
        const rows = resources.map((name) =>
          shortage(
            name,
            peakRequest(life, name),
            totalRequest(info.lives, name),
            getAllocatable(info, name),
          ),
        );
        const expected = [tooManyPods(info.lives.length, info.places), ...rows].filter(
          ({ requested, used, capacity }) => requested > 0 && requested + used > capacity,
        );
        expect(
          sortRows(outcome.value),
          `${describeCase(life, info)}. Compared: the returned rows, sorted by resource`,
        ).toEqual(sortRows(expected));
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}

/** Checks the rows for a Pod that requests only CPU, on a node with free Pod slots. */
function expectWithFreeSlots(
  rows: InsufficientResource[],
  note: string,
  expected: InsufficientResource[],
): void {
  const requestsMemory =
    Array.isArray(rows) && rows.some((row) => row?.resource === 'memory' && row.requested > 0);
  expectRows(
    rows,
    expected,
    requestsMemory
      ? 'Rule 4: The new Pod requests no memory, and no defaults apply when filtering'
      : `Rule 1: ${note}`,
  );
}
