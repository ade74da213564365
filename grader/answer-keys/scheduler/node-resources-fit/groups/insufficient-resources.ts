import type { NodeInfo, Pod } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  filterResources,
  type InsufficientResource,
  insufficientResources,
  podRequest,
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

/**
 * Tests which of a node's resources are insufficient for a Pod. `nodeInfo` takes the node's
 * allocatable resources, then its Pods. `shortage('cpu', 700, 3500, 4000)` is the expected row for
 * 700 millicores requested, 3500 used and 4000 allocatable.
 */
export function testInsufficientResources(): void {
  it("reports a resource when the node's Pods leave too little for the new one (rules 1 and 4)", () => {
    const info = nodeInfo({ cpu: '4' }, pod({ cpu: '3500m' }));
    expect(insufficientResources(pod({ cpu: '700m' }), info)).toEqual([
      shortage('cpu', 700, 3500, 4000),
    ]);
    expect(insufficientResources(pod({ cpu: '400m' }), info)).toEqual([]);
    const gpu = pod({ 'example.com/gpu': '1' });
    expect(
      insufficientResources(gpu, nodeInfo({ 'example.com/gpu': '1' }, gpu)),
      'The only GPU is taken',
    ).toEqual([shortage('example.com/gpu', 1, 1, 1)]);
  });

  it('accepts a Pod that requests exactly what is left (rule 1)', () => {
    const info = nodeInfo({ cpu: '4', memory: '8Gi' }, pod({ cpu: '3', memory: '4Gi' }));
    expect(insufficientResources(pod({ cpu: '1', memory: '4Gi' }), info)).toEqual([]);
    expect(insufficientResources(pod({ cpu: '1001m' }), info), 'One millicore too many').toEqual([
      shortage('cpu', 1001, 3000, 4000),
    ]);
  });

  it("never reports a resource that the Pod doesn't request (rule 1)", () => {
    const full = nodeInfo({ cpu: '1', memory: '1Gi' }, pod({ cpu: '2', memory: '4Gi' }));
    expect(insufficientResources(pod(), full)).toEqual([]);
    expect(insufficientResources(pod({ cpu: '0' }), full), 'A request of 0').toEqual([]);
    expect(insufficientResources(pod({ memory: '1' }), full)).toEqual([
      shortage('memory', 1, 4 * gi, gi),
    ]);
  });

  it('requires a Pod slot even for a Pod with no requests (rule 2)', () => {
    const [one, two] = [nodeInfo({ pods: '2' }, pod()), nodeInfo({ pods: '2' }, pod(), pod())];
    expect(insufficientResources(pod(), one), 'One slot is free').toEqual([]);
    expect(insufficientResources(pod(), two), 'No slots are free').toEqual([tooManyPods(2, 2)]);
    expect(
      insufficientResources({}, { node: {}, pods: [] }),
      'The node lists no Pod slots',
    ).toEqual([tooManyPods(0, 0)]);
  });

  it('lists every insufficient resource, in order (rules 2 and 3)', () => {
    const request = { 'ephemeral-storage': '3', memory: '2', cpu: '1m', 'example.com/gpu': '4' };
    expect(insufficientResources(pod(request), nodeInfo({ pods: '0' }))).toEqual([
      tooManyPods(0, 0),
      shortage('cpu', 1, 0, 0),
      shortage('memory', 2, 0, 0),
      shortage('ephemeral-storage', 3, 0, 0),
      shortage('example.com/gpu', 4, 0, 0),
    ]);
  });

  it('counts Pods on the node that are still starting or being deleted (rules 2 and 4)', () => {
    const waiting: Pod = { ...pod({ cpu: '1' }), status: { phase: 'Pending' } };
    const terminating: Pod = {
      ...pod({ cpu: '2' }),
      metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' },
      status: { phase: 'Running' },
    };
    const info = nodeInfo({ cpu: '3', pods: '2' }, waiting, terminating);
    expect(insufficientResources(pod({ cpu: '1' }), info)).toEqual([
      tooManyPods(2, 2),
      shortage('cpu', 1000, 3000, 3000),
    ]);
  });

  it('treats every kind of Pod the same (rules 1, 2 and 4)', () => {
    const base = pod({ cpu: '1' });
    const fullNodeWith = (testPod: Pod) => nodeInfo({ cpu: '1', pods: '1' }, testPod);
    const calls = podVariants(base).flatMap(([description, testPod]) => [
      [`The node has a Pod ${description}`, base, fullNodeWith(testPod)] as const,
      [`The new Pod is one ${description}`, testPod, fullNodeWith(base)] as const,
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
    expect(insufficientResources(pod({ memory: '1' }), info)).toEqual([
      shortage('memory', 1, 120_000_000_120, 120_000_000_120),
    ]);
  });

  it("notices when a node's allocatable resources change (rule 5)", () => {
    const withGpus = (gpus: string): NodeInfo => {
      const { node, pods } = nodeInfo({ 'example.com/gpu': gpus });
      return { node: { metadata: { name: 'n1', uid: 'u1' }, ...node }, pods };
    };
    const testPod = pod({ 'example.com/gpu': '1' });
    expect(insufficientResources(testPod, withGpus('1')), 'At first').toEqual([]);
    expect(insufficientResources(testPod, withGpus('0')), 'The GPU has failed').toEqual([
      shortage('example.com/gpu', 1, 0, 0),
    ]);
  });

  it('uses podRequest for each Pod on the node (rule 4)', () => {
    const first: Pod = { spec: { ...pod({ cpu: '1' }).spec!, overhead: { cpu: '250m' } } };
    const second = podWithInit([container({ cpu: '2' })], { cpu: '500m' });
    const third = pod({ cpu: '100m' }, { cpu: '200m' });
    const used = cpuRequest(first) + cpuRequest(second) + cpuRequest(third);
    const info = nodeInfo({ cpu: '4' }, first, second, third);
    expect(insufficientResources(pod({ cpu: '4' }), info)).toEqual([
      shortage('cpu', 4000, used, 4000),
    ]);
  });

  it('uses the new requests of a Pod recreated with the same name (rule 4)', () => {
    const web = (cpu: string): Pod => ({ ...pod({ cpu }), metadata: { name: 'web-0' } });
    const used = ['1', '3'].map((cpu) => {
      const info = nodeInfo({ cpu: '4' }, web(cpu));
      return insufficientResources(pod({ cpu: '4' }), info)[0]?.used;
    });
    expect(used, '`used` before and after').toEqual([1000, 3000]);
  });

  it('rounds the request of each Pod on the node separately (rule 4)', () => {
    const info = nodeInfo({ cpu: '2m' }, pod({ cpu: '100u' }), pod({ cpu: '100u' }));
    expect(insufficientResources(pod({ cpu: '1m' }), info)).toEqual([shortage('cpu', 1, 2, 2)]);
  });

  it("uses the node's allocatable resources, not its capacity (rule 5)", () => {
    const status = { allocatable: { pods: '110', cpu: '1' }, capacity: { pods: '110', cpu: '8' } };
    const info: NodeInfo = { node: { status }, pods: [] };
    expect(insufficientResources(pod({ cpu: '2' }), info)).toEqual([
      shortage('cpu', 2000, 0, 1000),
    ]);
  });

  it("treats a resource that the node doesn't list as 0 (rule 5)", () => {
    const status = { allocatable: { pods: '110' }, capacity: { 'example.com/gpu': '1' } };
    const info: NodeInfo = { node: { status }, pods: [] };
    expect(insufficientResources(pod({ 'example.com/gpu': '1' }), info)).toEqual([
      shortage('example.com/gpu', 1, 0, 0),
    ]);
  });

  it('handles a node with more Pods than slots (rule 2)', () => {
    const info = nodeInfo({ pods: '1', cpu: '4' }, pod(), pod());
    expect(insufficientResources(pod({ cpu: '1' }), info)).toEqual([tooManyPods(2, 1)]);
  });

  it('accepts a request of 0 for an extended resource too (rule 1)', () => {
    const info = nodeInfo({}, pod({ 'example.com/gpu': '1' }));
    expect(insufficientResources(pod({ 'example.com/gpu': '0' }), info)).toEqual([]);
    expect(insufficientResources(pod(), info), "The new Pod doesn't mention the GPU").toEqual([]);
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
    expect(sortRows(rows), 'In any order').toEqual([
      shortage(gpu, 1, 2, 2),
      shortage(pages, 2, 3, 4),
    ]);
  });

  it('uses podRequest for the new Pod (rule 4)', () => {
    const { spec } = podWithInit([container({ cpu: '2' })], { cpu: '1' }, { cpu: '1500m' });
    const testPod: Pod = { spec: { ...spec!, overhead: { cpu: '250m' } } };
    const tooMuch = shortage('cpu', cpuRequest(testPod), 0, 500);
    expect(insufficientResources(testPod, nodeInfo({ cpu: '500m' }))).toEqual([tooMuch]);
  });

  it('counts a Pod on the node that has no requests as using nothing (rule 4)', () => {
    const all = { cpu: '1', memory: '1Gi' };
    expect(insufficientResources(pod(all), nodeInfo(all, pod({})))).toEqual([]);
  });

  it("doesn't apply the scoring defaults when checking the fit (rule 4)", () => {
    expect(insufficientResources(pod({}, {}), nodeInfo({ cpu: '1m', memory: '1Mi' }))).toEqual([]);
  });

  it('reports every reason through filterResources (rule 3)', () => {
    const info = nodeInfo({ pods: '1', cpu: '1' }, pod({ cpu: '1' }));
    expect(filterResources(pod({ memory: '1Gi', cpu: '1m' }), info)).toEqual({
      code: 'Unschedulable',
      reasons: ['Too many pods', 'Insufficient cpu', 'Insufficient memory'],
    });
    expect(filterResources(pod({ cpu: '1' }), nodeInfo({ cpu: '1' }))).toEqual({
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

  it('handles random Pods and nodes', () => {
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
        expect(sortRows(outcome.value), describeCase(life, info)).toEqual(sortRows(expected));
      }
    });
    fc.assert(property, { numRuns: 1 });
  });
}

/**
 * Returns a Pod's CPU request according to the learner's own `podRequest`. These tests are the
 * exercise's first step, so they must pass while that function handles only one container.
 */
function cpuRequest(testPod: Pod): number {
  return podRequest(testPod).cpu ?? 0;
}

function shortage(
  resource: string,
  requested: number,
  used: number,
  capacity: number,
): InsufficientResource {
  return { resource, reason: `Insufficient ${resource}`, requested, used, capacity };
}

/**
 * Sorts rows by resource, because the order of extended resources depends on the order in which the
 * containers list them.
 */
function sortRows(rows: unknown): unknown {
  if (!Array.isArray(rows)) return rows;
  return rows.toSorted((a, b) => `${a?.resource}`.localeCompare(`${b?.resource}`));
}

function tooManyPods(used: number, capacity: number): InsufficientResource {
  return { resource: 'pods', reason: 'Too many pods', requested: 1, used, capacity };
}
