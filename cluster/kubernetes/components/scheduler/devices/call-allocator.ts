import type { DeviceRequestAllocationResult } from 'course/kit';
import type { ClusterParts } from '../../../parts.ts';
import { formatDeviceId } from './pools.ts';
import { AllocationError, type Assignment, countDevices, type Demand } from './search.ts';

type Allocator = ClusterParts['scheduler/device-allocation'];
type Claim = Parameters<Allocator['allocate']>[0][number];
export type Inventory = Parameters<Allocator['allocate']>[1];
export type Evaluate = Parameters<Allocator['allocate']>[2];

/** Returns the most choices that plain backtracking could make before it has an answer. */
export function estimateChoices(demands: readonly Demand[]): number {
  const total = countDevices(demands);
  const hasDeadEnds = demands.some(
    ({ candidates, constraints }) => constraints.length > 0 || candidates.length < total,
  );
  if (!hasDeadEnds) return total;
  return demands.reduce((product, demand) => product * countSubsets(demand), 1);
}

/** Counts the sets of at most `count` candidates. */
function countSubsets({ candidates, count }: Demand): number {
  let ofSize = 1;
  let total = 1;
  for (let size = 1; size <= count; size++) {
    ofSize *= (candidates.length - size + 1) / size;
    total += ofSize;
  }
  return total;
}

/** Calls the exercise's `allocate`. Throws AllocationError if it returns devices that it may not use. */
export function callAllocator(
  allocator: Allocator,
  demands: readonly Demand[],
  inventory: Inventory,
  evaluate: Evaluate,
): Assignment | undefined {
  const indexes = [...new Set(demands.map(({ claimIndex }) => claimIndex))];
  const claims = indexes.map((index) =>
    toClaim(demands.filter(({ claimIndex }) => claimIndex === index)),
  );
  const results = allocator.allocate(claims, inventory, evaluate);
  if (!results) return undefined;
  const assignment = demands.map((demand) =>
    findChosen(demand, results[indexes.indexOf(demand.claimIndex)]),
  );
  const hasCounts = demands.every(({ count }, index) => assignment[index]!.length === count);
  if (hasCounts && new Set(assignment.flat()).size === countDevices(demands)) return assignment;
  throw new AllocationError(
    'scheduler/device-allocation returned the wrong number of devices, or one that is taken or not selected',
  );
}

function toClaim(demands: readonly Demand[]): Claim {
  return {
    requests: demands.map(({ name, count, request: { deviceClassName, selectors } }) => ({
      name,
      exactly: { deviceClassName, count, ...(selectors && { selectors }) },
    })),
    constraints: [...new Set(demands.flatMap(({ constraints }) => constraints))].map((each) => ({
      matchAttribute: each.matchAttribute,
      requests: demands
        .filter(({ constraints }) => constraints.includes(each))
        .map(({ name }) => name),
    })),
  };
}

function findChosen(
  { name, candidates }: Demand,
  results: readonly DeviceRequestAllocationResult[] = [],
): Assignment[number] {
  const ids = results.filter(({ request }) => request === name).map(formatDeviceId);
  return candidates.filter(({ id }) => ids.includes(formatDeviceId(id)));
}
