import {
  type AllocationResult,
  type DeviceClaim,
  keyOf,
  type Node,
  type ResourceClaimObject,
} from 'course/kit';
import type { DeviceEvaluator } from '../../../apiserver/cel/device-evaluator.ts';
import type { ClusterParts } from '../../../parts.ts';
import { type Alternative, appliesTo, listAlternatives } from '../../resource-claim/requests.ts';
import { createAllocationResult, type SatisfiedDemand } from './allocation-result.ts';
import { callAllocator, estimateChoices, type Inventory } from './call-allocator.ts';
import { DeviceFilter } from './device-filter.ts';
import { matchDevices } from './match-devices.ts';
import { formatDeviceId, gatherPools, type Pool, type PooledDevice } from './pools.ts';
import {
  AllocationError,
  type Assignment,
  countDevices,
  type Demand,
  SearchBudget,
} from './search.ts';

const maxDevicesPerClaim = 32;

/**
 * How often the exercise's allocator may have to look at a device, for one Pod on one node. It
 * can't be interrupted, so a longer search would stall the cluster and be blamed on a correct file.
 */
const maxAllocatorSteps = 60_000;

/** The slices, classes and allocated devices of the whole cluster, and the code to search them with. */
export interface AllocationContext extends Inventory {
  readonly parts: Pick<ClusterParts, 'scheduler/device-allocation' | 'scheduler/node-affinity'>;
  readonly evaluate: DeviceEvaluator;
}

/**
 * Returns each claim's allocation on a node, or undefined if they don't all fit. Reduces the claims
 * to the exact counts that the exercise's `allocate` understands. Throws AllocationError.
 * Upstream: dynamic-resource-allocation structured/internal/incubating/allocator_incubating.go.
 */
export function allocateClaims(
  claims: readonly ResourceClaimObject[],
  node: Node,
  context: AllocationContext,
): AllocationResult[] | undefined {
  const satisfied = new NodeSearch(claims, node, context).run();
  if (!satisfied) return undefined;
  return claims.map((claim, index) => {
    const demands = satisfied.filter(({ claimIndex }) => claimIndex === index);
    return createAllocationResult(devicesOf(claim), demands, context.classes);
  });
}

interface OpenRequest {
  readonly claimIndex: number;
  readonly alternatives: readonly Alternative[];
}

class NodeSearch {
  readonly #claims: readonly ResourceClaimObject[];
  readonly #context: AllocationContext;
  readonly #requests: readonly OpenRequest[];
  readonly #pools: readonly Pool[];
  readonly #devices: readonly PooledDevice[];
  readonly #free: ReadonlySet<PooledDevice>;
  readonly #budget = new SearchBudget();
  readonly #filter: DeviceFilter;
  #allocatorSteps = 0;

  constructor(claims: readonly ResourceClaimObject[], node: Node, context: AllocationContext) {
    const { parts, slices, classes, allocated, evaluate } = context;
    const taken = new Set(allocated.map(formatDeviceId));
    this.#claims = claims;
    this.#context = context;
    this.#requests = claims.flatMap((claim, claimIndex) =>
      (devicesOf(claim).requests ?? []).map((each) => ({
        claimIndex,
        alternatives: listAlternatives(each),
      })),
    );
    this.#pools = gatherPools(slices, node, parts['scheduler/node-affinity']);
    this.#devices = this.#pools.flatMap(({ devices, duplicate }) => (duplicate ? [] : devices));
    this.#free = new Set(this.#devices.filter(({ id }) => !taken.has(formatDeviceId(id))));
    this.#filter = new DeviceFilter(classes, evaluate, this.#budget);
  }

  run(): SatisfiedDemand[] | undefined {
    for (const claim of this.#claims) checkConstraints(claim);
    for (const index of this.#claims.keys()) this.#checkSize(index);
    const satisfied = this.#chooseAlternatives([]);
    if (satisfied) return satisfied;
    if (this.#filter.deferredError) throw this.#filter.deferredError;
    const invalid = this.#pools.find(({ duplicate }) => duplicate);
    if (!invalid) return undefined;
    throw new AllocationError(
      `pool ${invalid.name} is invalid: duplicate device name ${invalid.duplicate}`,
    );
  }

  #checkSize(index: number): void {
    const countOf = (each: Alternative) =>
      each.allocationMode === 'All' ? this.#resolve(index, each).count : (each.count ?? 1);
    const minimum = this.#requests
      .filter(({ claimIndex }) => claimIndex === index)
      .reduce((sum, { alternatives }) => sum + Math.min(...alternatives.map(countOf)), 0);
    if (minimum > maxDevicesPerClaim)
      throw new AllocationError(
        `claim ${keyOf(this.#claims[index]!)}: number of requested devices ${minimum} exceeds the claim limit of ${maxDevicesPerClaim}`,
      );
  }

  /** Extends `chosen` with the first alternative of each remaining request that leads to an allocation. */
  #chooseAlternatives(chosen: readonly Demand[]): SatisfiedDemand[] | undefined {
    const next = this.#requests[chosen.length];
    if (!next)
      return this.#assign(chosen)?.map((devices, index) => ({ ...chosen[index]!, devices }));
    // Without this check, a dead end would be explored once for every combination of alternatives.
    if (next.alternatives.length > 1 && !this.#assign(chosen)) return undefined;
    for (const alternative of next.alternatives) {
      const demands = [...chosen, this.#resolve(next.claimIndex, alternative)];
      const size = countDevices(demands.filter(({ claimIndex }) => claimIndex === next.claimIndex));
      const satisfied = size <= maxDevicesPerClaim && this.#chooseAlternatives(demands);
      if (satisfied) return satisfied;
    }
    return undefined;
  }

  #resolve(claimIndex: number, request: Alternative): Demand {
    const { name, allocationMode, adminAccess, count = 1 } = request;
    const claim = this.#claims[claimIndex]!;
    const select = (devices: readonly PooledDevice[]) =>
      this.#filter.select(keyOf(claim), request, devices);
    if (allocationMode === 'All') this.#checkPools(`claim ${keyOf(claim)}, request ${name}`);
    return {
      claimIndex,
      name,
      request,
      // `All` needs at least one device, and fails if any of them is taken.
      count: allocationMode === 'All' ? Math.max(1, select(this.#devices).length) : count,
      candidates: select(adminAccess ? this.#devices : [...this.#free]),
      constraints: (devicesOf(claim).constraints ?? []).filter((each) => appliesTo(each, name)),
    };
  }

  #checkPools(subject: string): void {
    const pool = this.#pools.find(({ isComplete, duplicate }) => !isComplete || duplicate);
    if (pool)
      throw new AllocationError(
        `${subject}: asks for all devices, but resource pool ${pool.name} is currently ${pool.isComplete ? 'invalid' : 'being updated'}`,
      );
  }

  #assign(demands: readonly Demand[]): Assignment | undefined {
    if (demands.length === 0) return [];
    const steps = this.#allocatorSteps + estimateChoices(demands) * this.#devices.length;
    if (steps > maxAllocatorSteps || demands.some(({ request }) => request.adminAccess))
      return matchDevices(demands, this.#budget);
    this.#allocatorSteps = steps;
    const { parts, classes } = this.#context;
    const slices = [...new Set(this.#devices.map(({ slice }) => slice))];
    const allocated = this.#devices.filter((each) => !this.#free.has(each)).map(({ id }) => id);
    return callAllocator(
      parts['scheduler/device-allocation'],
      demands,
      { slices, classes, allocated },
      this.#filter.matches,
    );
  }
}

/** The apiserver stores `distinctAttribute`, although its feature gate is off. */
function checkConstraints(claim: ResourceClaimObject): void {
  const index = (devicesOf(claim).constraints ?? []).findIndex((each) => !each.matchAttribute);
  if (index >= 0)
    throw new AllocationError(
      `claim ${keyOf(claim)}, constraint #${index}: empty constraint (unsupported constraint type?)`,
    );
}

function devicesOf({ spec }: ResourceClaimObject): DeviceClaim {
  return spec?.devices ?? {};
}
