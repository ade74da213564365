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
  for (const { spec } of inventory.slices) {
    for (const device of spec.devices ?? []) {
      let taken = false;
      for (const a of inventory.allocated) {
        if (a.driver === spec.driver && a.pool === spec.pool.name && a.device === device.name)
          taken = true;
      }
      if (!taken) free.push({ driver: spec.driver, pool: spec.pool.name, device });
    }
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
  const selectors: DeviceSelector[] = [];
  for (const c of classes) {
    if (c.metadata?.name === request.exactly.deviceClassName)
      selectors.push(...(c.spec.selectors ?? []));
  }
  selectors.push(...(request.exactly.selectors ?? []));
  for (const s of selectors) {
    if (!evaluate(s.cel.expression, candidate.driver, candidate.device)) return false;
  }
  return true;
}

/**
 * Do the devices chosen so far for one claim meet this constraint?
 *
 * Upstream: the same file, matchAttributeConstraint.
 */
export function meetsConstraint(choices: readonly Choice[], constraint: DeviceConstraint): boolean {
  const [domain, name] = constraint.matchAttribute.split('/');
  let first: string | undefined;
  for (const { request, candidate } of choices) {
    if (constraint.requests?.length && !constraint.requests.includes(request)) continue;
    const attrs = candidate.device.attributes ?? {};
    let a = attrs[constraint.matchAttribute];
    if (!a && domain === candidate.driver) a = attrs[name!];
    if (!a) return false;
    const value = JSON.stringify(a);
    if (first === undefined) first = value;
    if (first !== value) return false;
  }
  return true;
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
  const jobs: { c: number; request: Request; options: Candidate[] }[] = [];
  const chosen: Choice[][] = [];
  const union = new Set<Candidate>();
  let total = 0;
  for (let c = 0; c < claims.length; c++) {
    chosen.push([]);
    for (const request of claims[c]!.requests) {
      const options: Candidate[] = [];
      for (const d of free) {
        if (isSelectable(d, request, inventory.classes, evaluate)) {
          options.push(d);
          union.add(d);
        }
      }
      if (options.length < request.exactly.count) return undefined;
      total += request.exactly.count;
      jobs.push({ c, request, options });
    }
  }
  if (total > union.size) return undefined;
  const used = new Set<Candidate>();
  function ok(c: number): boolean {
    for (const k of claims[c]!.constraints ?? []) if (!meetsConstraint(chosen[c]!, k)) return false;
    return true;
  }
  function search(j: number, n: number, start: number): boolean {
    if (j === jobs.length) return true;
    const { c, request, options } = jobs[j]!;
    if (n === request.exactly.count) return search(j + 1, 0, 0);
    for (let i = start; i < options.length; i++) {
      const candidate = options[i]!;
      if (used.has(candidate)) continue;
      used.add(candidate);
      chosen[c]!.push({ request: request.name, candidate });
      if (ok(c) && search(j, n + 1, i + 1)) return true;
      chosen[c]!.pop();
      used.delete(candidate);
    }
    return false;
  }
  if (!search(0, 0, 0)) return undefined;
  const out = [];
  for (const list of chosen) {
    const r = [];
    for (const x of list) r.push(toResult(x));
    out.push(r);
  }
  return out;
}

// Provided.

/** Converts a choice to the form that's stored in a ResourceClaim's status. */
function toResult({ request, candidate }: Choice): DeviceRequestAllocationResult {
  return { request, driver: candidate.driver, pool: candidate.pool, device: candidate.device.name };
}
