import { type DeviceClaim, type DeviceId, type ResourceSlice, seededRandom } from 'course/kit';
import { expect, it } from 'vitest';
import { loadReferences } from '../../../../client/load-references.ts';
import { expressions } from '../../../apiserver/cel/compile.ts';
import { createDeviceEvaluator } from '../../../apiserver/cel/device-evaluator.ts';
import type { ClusterParts } from '../../../parts.ts';
import { buildClaim, request, sameNumaNode, where } from '../../../testing/devices.ts';
import { buildSlice, deviceClass, driver } from '../../gpu-driver/objects.ts';
import { type AllocationContext, allocateClaims } from './allocate-claims.ts';

const node = { metadata: { name: 'node-1', labels: { rack: 'a' } } };
const evaluate = createDeviceEvaluator(() => expressions);
const gpu = (index: number): DeviceId => ({ driver, pool: 'node-1', device: `gpu-${index}` });
const gpus = (count: number, generation = 1) => buildSlice('node-1', count, generation);
const parts = await loadReferences();

function allocate(claim: DeviceClaim, changes: Partial<AllocationContext> = {}) {
  const context = { parts, evaluate, slices: [gpus(4)], classes: [deviceClass], allocated: [] };
  return allocateClaims([buildClaim('job', claim)], node, { ...context, ...changes })?.[0];
}

function choose(...args: Parameters<typeof allocate>): string | undefined {
  return allocate(...args)
    ?.devices.results?.map((each) => `${each.request}=${each.device}`)
    .join(' ');
}

function withAllocator(
  replacement: ClusterParts['scheduler/device-allocation']['allocate'],
): Pick<AllocationContext, 'parts'> {
  const allocator = { ...parts['scheduler/device-allocation'], allocate: replacement };
  return { parts: { ...parts, 'scheduler/device-allocation': allocator } };
}

it("uses the exercise's choice, unless that device is taken", () => {
  const picksLast = withAllocator(() => [[{ request: 'a', ...gpu(3) }]]);
  const claim = { requests: [request('a')] };
  expect(choose(claim, picksLast)).toBe('a=gpu-3');
  expect(() => choose(claim, { ...picksLast, allocated: [gpu(3)] })).toThrow('one that is taken');
});

it('takes the first alternative that fits, with only its configuration', () => {
  const firstAvailable = [3, 2, 1].map((count) => ({
    name: `x${count}`,
    deviceClassName: driver,
    count,
  }));
  const opaque = { driver, parameters: {} };
  const claim = {
    requests: [{ name: 'a', firstAvailable }],
    constraints: [{ ...sameNumaNode, requests: ['a'] }],
    config: ['a/x3', 'a/x2'].map((name) => ({ requests: [name], opaque })),
  };
  expect(choose(claim)).toBe('a/x2=gpu-0 a/x2=gpu-1');
  const classes = [{ ...deviceClass, spec: { config: [{ opaque }] } }];
  expect(allocate(claim, { classes })?.devices.config).toEqual(
    ['FromClass', 'FromClaim'].map((source) => ({ source, requests: ['a/x2'], opaque })),
  );
});

it('allocates all matching devices only if there are some and they are free, or with admin access', () => {
  const all = (fields = {}) => ({
    requests: [request('a', { allocationMode: 'All', ...where('numaNode == 1'), ...fields })],
  });
  expect(choose(all())).toBe('a=gpu-2 a=gpu-3');
  expect(choose(all(where('numaNode == 2')))).toBeUndefined();
  expect(choose(all(), { allocated: [gpu(2)] })).toBeUndefined();
  expect(choose(all({ adminAccess: true }), { allocated: [gpu(2)] })).toBe('a=gpu-2 a=gpu-3');
});

it('ignores outdated slices and those of other nodes', () => {
  const slices = [gpus(4), gpus(1, 2), buildSlice('node-2', 4, 1)];
  expect(choose({ requests: [request('a')] }, { slices })).toBe('a=gpu-0');
  expect(choose({ requests: [request('a', { count: 2 })] }, { slices })).toBeUndefined();
});

it("passes a slice's node selector on to the allocation", () => {
  const { nodeName: _, ...spec } = gpus(2).spec;
  const inRack = (rack: string): ResourceSlice => {
    const matchExpressions = [{ key: 'rack', operator: 'In', values: [rack] }];
    return { spec: { ...spec, nodeSelector: { nodeSelectorTerms: [{ matchExpressions }] } } };
  };
  const claim = { requests: [request('a', { count: 2 })] };
  expect(allocate(claim, { slices: [inRack('a')] })?.nodeSelector).toEqual(
    inRack('a').spec.nodeSelector,
  );
  expect(allocate(claim, { slices: [inRack('b')] })).toBeUndefined();
});

it('reports oversized claims, unknown constraints and invalid pools', () => {
  expect(() => choose({ constraints: [{} as never] })).toThrow('empty constraint');
  expect(() => choose({ requests: [request('a', { count: 1e12 })] })).toThrow('claim limit of 32');
  expect(() => choose({ requests: [request('a')] }, { slices: [gpus(1), gpus(1)] })).toThrow(
    'duplicate device name gpu-0',
  );
});

it('solves hard claims without the exercise', () => {
  const context = { ...withAllocator(() => expect.unreachable()), slices: [gpus(60)] };
  const requests = [
    request('any', { count: 16 }),
    request('low', { count: 16, ...where('index < 16') }),
  ];
  expect(choose({ requests }, context)).toMatch(/^any=gpu-16 .* low=gpu-15$/);
  expect(choose({ requests, constraints: [sameNumaNode] }, context)).toBeUndefined();
});

it('gives up when there are too many combinations of alternatives', () => {
  const firstAvailable = [...'abcdefgh'].map((name) => ({ name, deviceClassName: driver }));
  const requests = Array.from({ length: 17 }, (_, index) => ({
    name: `r${index}`,
    firstAvailable,
  }));
  expect(() => choose({ requests }, { slices: [gpus(16)] })).toThrow('timed out');
});

it('gives up when a selector costs too much on all the devices together', () => {
  const list = JSON.stringify([...Array(20).keys()]);
  const slow = where(`index >= 0 && ${list}.all(a, ${list}.all(b, ${list}.all(c, a >= 0)))`);
  const claim = { requests: [request('a', slow)] };
  expect(choose(claim, { slices: [gpus(1)] })).toBe('a=gpu-0');
  expect(() => choose(claim, { slices: [gpus(16)] })).toThrow('timed out');
});

it('finds an allocation by matching exactly when the exercise finds one', () => {
  const random = seededRandom(1);
  const verdicts = Array.from({ length: 200 }, () => {
    const fields = [...'abc'].map(() => ({
      count: 1 + random.intn(2),
      ...where(`index ${'<>'[random.intn(2)]} ${1 + random.intn(4)}`),
    }));
    const constraints = [{ ...sameNumaNode, requests: [`r${random.intn(3)}`, 'r0'] }];
    const [byMatching, byExercise] = [true, false].map((adminAccess) => {
      const requests = fields.map((each, index) => request(`r${index}`, { ...each, adminAccess }));
      return allocate({ requests, constraints }, { slices: [gpus(6)] })?.devices.results?.length;
    });
    expect(byMatching).toBe(byExercise);
    return byMatching !== undefined;
  });
  expect(new Set(verdicts).size).toBe(2);
});
