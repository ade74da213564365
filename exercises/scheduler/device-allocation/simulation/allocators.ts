import type { ResourceSlice } from 'course/kit';
import type { Claim } from '#exercise/scheduler/device-allocation';
import { joinWithAnd, plural, t } from '#simulation';

/** The exercise's module. */
export type AllocatorPart = typeof import('#exercise/scheduler/device-allocation');

export interface Gpu {
  readonly name: string;
  readonly numaNode: number;
}

/** The names of the GPUs that a Pod gets, or the reason that it gets none. */
export type Outcome =
  | { readonly devices: readonly string[] }
  | { readonly reason: string; readonly deadEnd?: readonly Gpu[] };

/** Looks for `count` GPUs on one NUMA node. */
export type Allocator = (count: number, free: readonly Gpu[]) => Outcome;

export const gpus: readonly Gpu[] = [0, 0, 0, 0, 1, 1, 1, 1].map((numaNode, index) => ({
  name: `gpu-${index}`,
  numaNode,
}));

const driver = 'gpu.example.com';
const pool = 'node-1';
const slice: ResourceSlice = {
  spec: {
    driver,
    pool: { name: pool, generation: 1, resourceSliceCount: 1 },
    nodeName: pool,
    devices: gpus.map(({ name, numaNode }) => ({
      name,
      attributes: { numaNode: { int: numaNode } },
    })),
  },
};

/** Takes the first free GPU and never reconsiders, so the rest must be on its NUMA node. */
export function allocateGreedily(count: number, free: readonly Gpu[]): Outcome {
  const taken = onNumaNode(free, free[0]?.numaNode).slice(0, count);
  const devices = taken.map(({ name }) => name);
  if (taken.length === count) return { devices };
  const shortage = describeShortage(count, free);
  if (shortage) return { reason: shortage };
  return {
    reason: t('after {gpus}, NUMA node {numaNode} has no more GPUs', {
      gpus: joinWithAnd(devices),
      numaNode: taken[0]!.numaNode,
    }),
    deadEnd: taken,
  };
}

/** Wraps the exercise's `allocate`. */
export function createAllocator(part: AllocatorPart): Allocator {
  return (count, free) => {
    const claim: Claim = {
      requests: [{ name: 'gpus', exactly: { deviceClassName: driver, count } }],
      constraints: [{ matchAttribute: `${driver}/numaNode` }],
    };
    const allocated = gpus
      .filter((gpu) => !free.includes(gpu))
      .map(({ name }) => ({ driver, pool, device: name }));
    // The class has no selectors, so there's nothing to evaluate.
    const classes = [{ metadata: { name: driver }, spec: {} }];
    const results = part.allocate(
      [claim],
      { slices: [slice], classes, allocated },
      () => true,
    )?.[0];
    if (results?.length) return { devices: results.map(({ device }) => device) };
    return { reason: describeShortage(count, free) ?? t('allocate missed a valid allocation') };
  };
}

/** Explains why no allocator could succeed, or returns undefined if one could. */
function describeShortage(count: number, free: readonly Gpu[]): string | undefined {
  if (free.length === 0) return t('every GPU is taken');
  if (free.length < count)
    return plural(
      'the node has only {count} free GPU',
      'the node has only {count} free GPUs',
      free.length,
    );
  if (free.some(({ numaNode }) => onNumaNode(free, numaNode).length >= count)) return undefined;
  return t('the {count} free GPUs are split between the NUMA nodes', { count: free.length });
}

function onNumaNode(free: readonly Gpu[], numaNode: number | undefined): Gpu[] {
  return free.filter((gpu) => gpu.numaNode === numaNode);
}
