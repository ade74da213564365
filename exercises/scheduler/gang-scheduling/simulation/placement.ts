import type { NodeInfo, Pod } from 'course/kit';

export const fitId = 'scheduler/node-resources-fit';

/** That exercise's module, which decides whether a worker fits on a node. */
export type FitPart = typeof import('#exercise/scheduler/node-resources-fit');

/** One Pod of a training job. */
export interface Worker {
  readonly name: string;
  readonly job: string;
}

/** Maps each placed worker to its node. */
export type Placement = ReadonlyMap<Worker, string>;

export const gpusPerNode = 4;
export const gpusPerWorker = 2;
const gpu = 'nvidia.com/gpu';

/** A dry run: returns `bound` plus each of `workers` that fits, on the first node with room. */
export function place(
  part: FitPart,
  workers: readonly Worker[],
  nodes: readonly string[],
  bound: Placement,
): Placement {
  const placement = new Map(bound);
  for (const worker of workers) {
    const node = nodes.find(
      (name) => part.filterResources(toPod(worker), toNodeInfo(name, placement)).code === 'Success',
    );
    if (node) placement.set(worker, node);
  }
  return placement;
}

export function listWorkersOn(node: string, placement: Placement): Worker[] {
  return [...placement.keys()].filter((worker) => placement.get(worker) === node);
}

function toNodeInfo(name: string, placement: Placement): NodeInfo {
  const allocatable = { pods: '110', [gpu]: String(gpusPerNode) };
  return {
    node: { metadata: { name }, status: { allocatable } },
    pods: listWorkersOn(name, placement).map(toPod),
  };
}

function toPod({ name }: Worker): Pod {
  const requests = { [gpu]: String(gpusPerWorker) };
  return {
    metadata: { name },
    spec: { containers: [{ name: 'worker', resources: { requests, limits: requests } }] },
  };
}
