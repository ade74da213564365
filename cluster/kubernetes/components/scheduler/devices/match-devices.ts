import type { DeviceConstraint } from 'course/kit';
import type { PooledDevice } from './pools.ts';
import type { Assignment, Demand, SearchBudget } from './search.ts';

/**
 * Solves the cases that the exercise's allocator can't be given. Tries each value for each
 * constraint. What remains is a bipartite matching, which needs no exponential search.
 */
export function matchDevices(
  demands: readonly Demand[],
  budget: SearchBudget,
): Assignment | undefined {
  const assignment = matchWithAdminAccess(demands, budget);
  const constrained = demands.find(({ constraints }) => constraints.length > 0);
  if (!assignment || !constrained) return assignment;
  const constraint = constrained.constraints[0]!;
  for (const value of new Set(
    constrained.candidates.map((each) => readAttribute(each, constraint)),
  )) {
    if (value === undefined) continue;
    budget.spend(demands.reduce((sum, { candidates }) => sum + candidates.length, 0));
    const found = matchDevices(
      demands.map((each) => requireValue(each, constraint, value)),
      budget,
    );
    if (found) return found;
  }
  return undefined;
}

function requireValue(demand: Demand, constraint: DeviceConstraint, value: string): Demand {
  if (!demand.constraints.includes(constraint)) return demand;
  return {
    ...demand,
    constraints: demand.constraints.filter((each) => each !== constraint),
    candidates: demand.candidates.filter((each) => readAttribute(each, constraint) === value),
  };
}

/** Returns the attribute as JSON, which includes its type. */
function readAttribute(
  { id, device }: PooledDevice,
  { matchAttribute }: DeviceConstraint,
): string | undefined {
  const found = Object.entries(device.attributes ?? {}).find(
    ([name]) => name === matchAttribute || `${id.driver}/${name}` === matchAttribute,
  );
  return found && JSON.stringify(found[1]);
}

/** A matching can't share devices, so those for admin access are chosen by backtracking. */
function matchWithAdminAccess(
  demands: readonly Demand[],
  budget: SearchBudget,
): Assignment | undefined {
  const ordinary = demands.map((each) => (each.request.adminAccess ? { ...each, count: 0 } : each));
  const assignment = findMatching(ordinary, budget);
  const index = demands.findIndex(({ request, count }) => request.adminAccess && count > 0);
  const admin = demands[index];
  if (!assignment || !admin) return assignment;
  for (let i = 0; i + admin.count <= admin.candidates.length; i++) {
    const device = admin.candidates[i]!;
    const rest = { ...admin, count: admin.count - 1, candidates: admin.candidates.slice(i + 1) };
    const remaining = demands.map((each) => withhold(each, device, admin)).with(index, rest);
    budget.spend(demands.reduce((sum, { candidates }) => sum + candidates.length, 0));
    const found = matchWithAdminAccess(remaining, budget);
    if (found) return found.with(index, [device, ...found[index]!]);
  }
  return undefined;
}

/** As upstream, admin access competes with its own claim, and with ordinary requests in later ones. */
function withhold(demand: Demand, device: PooledDevice, admin: Demand): Demand {
  const { claimIndex, request, candidates } = demand;
  const competes = request.adminAccess
    ? claimIndex === admin.claimIndex
    : claimIndex >= admin.claimIndex;
  return competes
    ? { ...demand, candidates: candidates.filter((each) => each !== device) }
    : demand;
}

/** Kuhn's algorithm: a demand takes a free device, or one whose holder can move to another. */
function findMatching(demands: readonly Demand[], budget: SearchBudget): Assignment | undefined {
  const holders = new Map<PooledDevice, Demand>();
  const takeOne = (demand: Demand, visited: Set<Demand>): boolean => {
    if (visited.has(demand)) return false;
    visited.add(demand);
    budget.spend(demand.candidates.length);
    const device =
      demand.candidates.find((each) => !holders.has(each)) ??
      demand.candidates.find((each) => takeOne(holders.get(each)!, visited));
    if (device) holders.set(device, demand);
    return device !== undefined;
  };
  for (const demand of demands) {
    for (let taken = 0; taken < demand.count; taken++) {
      if (!takeOne(demand, new Set())) return undefined;
    }
  }
  return demands.map((demand) => demand.candidates.filter((each) => holders.get(each) === demand));
}
