import {
  type Device,
  type DeviceClass,
  type DeviceConstraint,
  type DeviceId,
  type DeviceRequestAllocationResult,
  type DeviceSelector,
  deepEqual,
  type ResourceSlice,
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
  const taken = new Set(
    inventory.allocated.map(({ driver, pool, device }) => [driver, pool, device].join()),
  );
  return inventory.slices
    .flatMap(({ spec }) =>
      (spec.devices ?? []).map((device) => ({ driver: spec.driver, pool: spec.pool.name, device })),
    )
    .filter(({ driver, pool, device }) => !taken.has([driver, pool, device.name].join()))
    .reverse();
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
  const passes = ({ cel }: DeviceSelector) =>
    evaluate(cel.expression, candidate.driver, candidate.device);
  const { spec } = classes.find((each) => each.metadata!.name === request.exactly.deviceClassName)!;
  return (spec.selectors ?? []).every(passes) && (request.exactly.selectors ?? []).every(passes);
}

/**
 * Do the devices chosen so far for one claim meet this constraint?
 *
 * Upstream: the same file, matchAttributeConstraint.
 */
export function meetsConstraint(choices: readonly Choice[], constraint: DeviceConstraint): boolean {
  const { requests, matchAttribute } = constraint;
  const read = ({ candidate: { driver, device } }: Choice) =>
    device.attributes?.[matchAttribute] ??
    device.attributes?.[matchAttribute.replace(`${driver}/`, '')];
  const covered = choices.filter(({ request }) => !requests?.length || requests.includes(request));
  return covered.every((a) => read(a) && covered.every((b) => deepEqual(read(a), read(b))));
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
  const suitable = (request: Request, free: Candidate[]) =>
    free.filter((each) => isSelectable(each, request, inventory.classes, evaluate));
  function* subsets(from: Candidate[], size: number): Generator<Candidate[]> {
    if (size === 0) yield [];
    else
      for (const [i, first] of from.entries())
        for (const rest of subsets(from.slice(i + 1), size - 1)) yield [first, ...rest];
  }
  function* fill(
    { requests: [request, ...others], constraints = [] }: Claim,
    free: Candidate[],
    choices: Choice[],
  ): Generator<[Choice[], Candidate[]]> {
    if (!constraints.every((each) => meetsConstraint(choices, each))) return;
    if (!request) return yield [choices, free];
    for (const set of subsets(suitable(request, free), request.exactly.count))
      yield* fill(
        { requests: others, constraints },
        free.filter((each) => !set.includes(each)),
        [...choices, ...set.map((candidate) => ({ request: request.name, candidate }))],
      );
  }
  function solve([claim, ...others]: readonly Claim[], free: Candidate[]): Choice[][] | undefined {
    if (!claim) return [];
    for (const [choices, left] of fill(claim, free, [])) {
      const rest = solve(others, left);
      if (rest) return [choices, ...rest];
    }
    return undefined;
  }
  const all = listFreeDevices(inventory);
  const requests = claims.flatMap((claim) => claim.requests);
  for (const group of [...requests.map((each) => [each]), requests])
    if (
      new Set(group.flatMap((each) => suitable(each, all))).size <
      group.reduce((sum, each) => sum + each.exactly.count, 0)
    )
      return undefined;
  return solve(claims, all)?.map((choices) => choices.map(toResult));
}

// Provided.

/** Converts a choice to the form that's stored in a ResourceClaim's status. */
function toResult({ request, candidate }: Choice): DeviceRequestAllocationResult {
  return { request, driver: candidate.driver, pool: candidate.pool, device: candidate.device.name };
}
