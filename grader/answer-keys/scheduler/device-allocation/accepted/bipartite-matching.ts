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
  const taken = new Set(
    inventory.allocated.map((id) => JSON.stringify([id.driver, id.pool, id.device])),
  );
  return inventory.slices
    .flatMap(({ spec }) =>
      (spec.devices ?? []).map((device) => ({ driver: spec.driver, pool: spec.pool.name, device })),
    )
    .filter(({ driver, pool, device }) => !taken.has(JSON.stringify([driver, pool, device.name])));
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
  const deviceClass = classes.find((c) => c.metadata?.name === request.exactly.deviceClassName)!;
  return [...(deviceClass.spec.selectors ?? []), ...(request.exactly.selectors ?? [])].every(
    (selector) => evaluate(selector.cel.expression, candidate.driver, candidate.device),
  );
}

/**
 * Do the devices chosen so far for one claim meet this constraint?
 *
 * Upstream: the same file, matchAttributeConstraint.
 */
export function meetsConstraint(choices: readonly Choice[], constraint: DeviceConstraint): boolean {
  const values = choices
    .filter((c) => covers(constraint, c.request))
    .map((c) => readValue(c.candidate, constraint));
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
  // Once every constraint is pinned to a value, what's left is bipartite matching.
  const free = listFreeDevices(inventory);
  const needs = claims.flatMap(({ requests }, claim) =>
    requests.map((request) => ({
      claim,
      request: request.name,
      count: request.exactly.count,
      options: free.filter((c) => isSelectable(c, request, inventory.classes, evaluate)),
    })),
  );
  const rules = claims.flatMap(({ constraints }, claim) =>
    (constraints ?? []).map((constraint) => ({ claim, constraint })),
  );

  const stack = [{ needs, pinned: 0 }];
  while (stack.length > 0) {
    const { needs, pinned } = stack.pop()!;
    const owners = match(needs);
    if (!owners) continue;
    const rule = rules[pinned];
    if (!rule) {
      return claims.map((_, claim) =>
        [...owners]
          .filter(([, need]) => need.claim === claim)
          .map(([candidate, { request }]) => toResult({ request, candidate })),
      );
    }
    const covered = needs.filter(
      (need) => need.claim === rule.claim && covers(rule.constraint, need.request),
    );
    if (covered.length === 0) stack.push({ needs, pinned: pinned + 1 });
    for (const value of new Set(covered[0]?.options.map((c) => readValue(c, rule.constraint)))) {
      if (value === undefined) continue;
      const narrowed = needs.map((need) =>
        covered.includes(need)
          ? {
              ...need,
              options: need.options.filter((c) => readValue(c, rule.constraint) === value),
            }
          : need,
      );
      stack.push({ needs: narrowed, pinned: pinned + 1 });
    }
  }
  return undefined;
}

interface Need {
  readonly claim: number;
  readonly request: string;
  readonly count: number;
  readonly options: readonly Candidate[];
}

/** Gives every need its devices by augmenting paths, or returns undefined. */
function match(needs: readonly Need[]): Map<Candidate, Need> | undefined {
  const owners = new Map<Candidate, Need>();
  const grow = (need: Need, seen: Set<Need>): boolean => {
    if (seen.has(need)) return false;
    seen.add(need);
    const found =
      need.options.find((c) => !owners.has(c)) ??
      need.options.find((c) => grow(owners.get(c)!, seen));
    if (found) owners.set(found, need);
    return found !== undefined;
  };
  for (const need of needs) {
    for (let i = 0; i < need.count; i++) if (!grow(need, new Set())) return undefined;
  }
  return owners;
}

function covers({ requests }: DeviceConstraint, request: string): boolean {
  return !requests?.length || requests.includes(request);
}

/** The constrained attribute's type and value, as a comparable string. */
function readValue(
  { driver, device }: Candidate,
  { matchAttribute }: DeviceConstraint,
): string | undefined {
  const [domain, name] = matchAttribute.split('/');
  const attribute =
    device.attributes?.[matchAttribute] ??
    (domain === driver ? device.attributes?.[name!] : undefined);
  return attribute && JSON.stringify(attribute);
}

// Provided.

/** Converts a choice to the form that's stored in a ResourceClaim's status. */
function toResult({ request, candidate }: Choice): DeviceRequestAllocationResult {
  return { request, driver: candidate.driver, pool: candidate.pool, device: candidate.device.name };
}
