import type {
  Device,
  DeviceClass,
  DeviceConstraint,
  DeviceId,
  DeviceRequestAllocationResult,
  DeviceSelector,
  ResourceSlice,
} from 'course/kit';

/** What the scheduler knows about one node's devices. */
export interface Inventory {
  /** The current slices that the node can reach. */
  readonly slices: readonly ResourceSlice[];
  /** Includes every class that a request names. */
  readonly classes: readonly DeviceClass[];
  /** The devices that other claims have taken. */
  readonly allocated: readonly DeviceId[];
}

/** A ResourceClaim's `spec.devices`. */
export interface Claim {
  readonly requests: readonly Request[];
  readonly constraints?: readonly DeviceConstraint[];
}

/** Asks for `count` devices of one class. */
export interface Request {
  /** Unique only within its claim. */
  readonly name: string;
  readonly exactly: {
    readonly deviceClassName: string;
    /** At least 1. */
    readonly count: number;
    readonly selectors?: readonly DeviceSelector[];
  };
}

/** A device, with the names of its driver and pool. */
export interface Candidate {
  readonly driver: string;
  readonly pool: string;
  readonly device: Device;
}

/** A device that you've chosen, with the name of the request that it's for. */
export interface Choice {
  readonly request: string;
  readonly candidate: Candidate;
}

/** Runs a CEL expression on a device. Throws if it reads an attribute that the device lacks. */
export type Evaluate = (expression: string, driver: string, device: Device) => boolean;

/** Returns the devices that no claim has taken. */
export function listFreeDevices(inventory: Inventory): Candidate[] {
  const free: Candidate[] = [];
  for (const { spec } of inventory.slices)
    for (const device of spec.devices ?? []) {
      const [driver, pool] = [spec.driver, spec.pool.name];
      const isTaken = inventory.allocated.some(
        (id) => id.driver === driver && id.pool === pool && id.device === device.name,
      );
      if (!isTaken) free.push({ driver, pool, device });
    }
  return free;
}

/**
 * Does the device pass the selectors of the request's class, and the request's own?
 *
 * Upstream: dynamic-resource-allocation v0.34.3, structured/internal/stable/allocator_stable.go, isSelectable.
 * https://github.com/kubernetes/dynamic-resource-allocation/blob/v0.34.3/structured/internal/stable/allocator_stable.go
 */
export function isSelectable(
  candidate: Candidate,
  request: Request,
  classes: readonly DeviceClass[],
  evaluate: Evaluate,
): boolean {
  const { driver, device } = candidate;
  const { deviceClassName, selectors } = request.exactly;
  const deviceClass = classes.find(({ metadata }) => metadata?.name === deviceClassName);
  return [...(deviceClass?.spec.selectors ?? []), ...(selectors ?? [])].every(({ cel }) =>
    evaluate(cel.expression, driver, device),
  );
}

/**
 * Do the devices chosen so far for one claim meet this constraint?
 *
 * Upstream: the same file, matchAttributeConstraint.
 */
export function meetsConstraint(choices: readonly Choice[], constraint: DeviceConstraint): boolean {
  const { requests = [], matchAttribute } = constraint;
  const [domain, name] = matchAttribute.split('/');
  const covered = choices.filter(
    ({ request }) => requests.length === 0 || requests.includes(request),
  );
  const values = covered.map(({ candidate }) => {
    const { attributes = {} } = candidate.device;
    let found = attributes[matchAttribute];
    if (domain === candidate.driver) found ??= attributes[name!];
    return JSON.stringify(found);
  });
  return values.every((value) => value !== undefined && value === values[0]);
}

/**
 * Returns one list of devices per claim, or undefined if the claims can't all be satisfied together.
 *
 * Upstream: the same file, Allocate and allocateOne.
 */
export function allocate(
  claims: readonly Claim[],
  inventory: Inventory,
  evaluate: Evaluate,
): DeviceRequestAllocationResult[][] | undefined {
  const { classes } = inventory;
  const free = listFreeDevices(inventory);
  const needs = claims.flatMap((claim, claimIndex) =>
    claim.requests.map((request) => ({
      claimIndex,
      constraints: claim.constraints ?? [],
      request: request.name,
      count: request.exactly.count,
      candidates: free.filter((each) => isSelectable(each, request, classes, evaluate)),
    })),
  );
  const used = new Set<Candidate>();
  const chosen = claims.map((): Choice[] => []);
  let total = 0;
  for (const { count, candidates } of needs) {
    if (candidates.length < count) return undefined;
    total += count;
  }
  const all = needs.flatMap((need) => need.candidates);
  if (new Set(all).size < total) return undefined;
  function search(n: number, got = 0, from = 0): boolean {
    const need = needs[n];
    if (!need) return true;
    if (got === need.count) return search(n + 1);
    const choices = chosen[need.claimIndex]!;
    for (let i = from; i < need.candidates.length; i++) {
      const candidate = need.candidates[i]!;
      if (used.has(candidate)) continue;
      used.add(candidate);
      choices.push({ request: need.request, candidate });
      const fits = need.constraints.every((each) => meetsConstraint(choices, each));
      if (fits && search(n, got + 1, i + 1)) return true;
      choices.pop();
      used.delete(candidate);
    }
    return false;
  }
  if (!search(0)) return undefined;
  return chosen.map((choices) => choices.map(toResult));
}

// Provided.

/** Converts a choice to the form that's stored in a ResourceClaim's status. */
function toResult({ request, candidate }: Choice): DeviceRequestAllocationResult {
  return { request, driver: candidate.driver, pool: candidate.pool, device: candidate.device.name };
}
