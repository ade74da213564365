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
  const isTaken = ({ driver, pool, device }: Candidate): boolean =>
    inventory.allocated.some(
      (id) => id.driver === driver && id.pool === pool && id.device === device.name,
    );
  return inventory.slices
    .flatMap(({ spec: { driver, pool, devices = [] } }) =>
      devices.map((device) => ({ driver, pool: pool.name, device })),
    )
    .filter((candidate) => !isTaken(candidate));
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
  const { deviceClassName, selectors = [] } = request.exactly;
  const deviceClass = classes.find(({ metadata }) => metadata?.name === deviceClassName);
  return [...(deviceClass?.spec.selectors ?? []), ...selectors].every(({ cel }) =>
    evaluate(cel.expression, candidate.driver, candidate.device),
  );
}

/**
 * Do the devices chosen so far for one claim meet this constraint?
 *
 * Upstream: the same file, matchAttributeConstraint.
 */
export function meetsConstraint(choices: readonly Choice[], constraint: DeviceConstraint): boolean {
  const { requests = [], matchAttribute } = constraint;
  const values = choices
    .filter(({ request }) => requests.length === 0 || requests.includes(request))
    .map(({ candidate }) => lookupAttribute(candidate, matchAttribute));
  return values.every((value) => value !== undefined && value === values[0]);
}

/** Returns an attribute as JSON, so that `===` compares both its type and its value. */
function lookupAttribute({ driver, device }: Candidate, fullName: string): string | undefined {
  const attributes = new Map(Object.entries(device.attributes ?? {}));
  const [domain, name = ''] = fullName.split('/');
  const found = attributes.get(fullName) ?? (domain === driver ? attributes.get(name) : undefined);
  return JSON.stringify(found);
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
  const free = listFreeDevices(inventory);
  const needs = claims.flatMap(({ requests, constraints = [] }, claimIndex) =>
    requests.map((request) => ({
      claimIndex,
      constraints,
      request: request.name,
      count: request.exactly.count,
      candidates: free.filter((each) => isSelectable(each, request, inventory.classes, evaluate)),
    })),
  );
  const nothingChosen = claims.map(() => []);
  return search(needs, nothingChosen)?.map((choices) => choices.map(toResult));
}

/** A request that still needs `count` of its `candidates`. */
interface Need {
  readonly claimIndex: number;
  readonly constraints: readonly DeviceConstraint[];
  readonly request: string;
  readonly count: number;
  readonly candidates: readonly Candidate[];
}

/** Extends `chosen`, which has one list per claim, until all the needs are met. */
function search(needs: readonly Need[], chosen: Choice[][]): Choice[][] | undefined {
  const open = needs.filter(({ count }) => count > 0).map((need) => narrow(need, chosen));
  const [need, ...rest] = open;
  if (!need) return chosen;
  if (isHopeless(open)) return undefined;
  const { claimIndex, request, count, candidates } = need;
  for (const [index, candidate] of candidates.entries()) {
    // Every set that includes an earlier candidate has already been tried.
    const remaining = { ...need, count: count - 1, candidates: candidates.slice(index + 1) };
    const choices = [...chosen[claimIndex]!, { request, candidate }];
    const found = search([remaining, ...rest], chosen.with(claimIndex, choices));
    if (found) return found;
  }
  return undefined;
}

/** Drops the candidates that the choices so far rule out. */
function narrow(need: Need, chosen: Choice[][]): Need {
  const { claimIndex, request, constraints } = need;
  const taken = new Set(chosen.flat().map(({ candidate }) => candidate));
  const fits = (candidate: Candidate): boolean =>
    constraints.every((each) =>
      meetsConstraint([...chosen[claimIndex]!, { request, candidate }], each),
    );
  return { ...need, candidates: need.candidates.filter((each) => !taken.has(each) && fits(each)) };
}

/** Are too few devices left for one request, or for all of them together? */
function isHopeless(needs: readonly Need[]): boolean {
  const total = needs.reduce((sum, { count }) => sum + count, 0);
  return (
    needs.some(({ candidates, count }) => candidates.length < count) ||
    new Set(needs.flatMap(({ candidates }) => candidates)).size < total
  );
}

// Provided.

/** Converts a choice to the form that's stored in a ResourceClaim's status. */
function toResult({ request, candidate }: Choice): DeviceRequestAllocationResult {
  return { request, driver: candidate.driver, pool: candidate.pool, device: candidate.device.name };
}
