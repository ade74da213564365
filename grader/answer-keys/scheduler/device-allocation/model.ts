// The rules of a valid allocation, written independently of the reference solution.
import {
  type DeviceAttribute,
  type DeviceConstraint,
  type DeviceId,
  deepEqual,
  type DeviceRequestAllocationResult as Result,
} from 'course/kit';
import type { Candidate, Claim, Inventory, Request } from '#exercise/scheduler/device-allocation';
import { createEvaluate } from './evaluate.ts';
import { formatId, formatValue } from './format.ts';

const evaluate = createEvaluate();

/** Describes the first rule that an allocation breaks, or returns undefined if it's valid. */
export function findViolation(
  claims: readonly Claim[],
  inventory: Inventory,
  allocation: Result[][],
): string | undefined {
  return (
    claims.flatMap((claim, i) => checkCounts(claim, i, allocation[i]!))[0] ??
    findBadChoice(claims, inventory, allocation)
  );
}

/** Finds a valid allocation by brute force: each device goes to one of the requests, or to none. */
export function findAllocation(
  claims: readonly Claim[],
  inventory: Inventory,
): Result[][] | undefined {
  const requests = claims.flatMap((claim, i) => claim.requests.map((each) => ({ ...each, i })));
  const total = requests.reduce((sum, { exactly }) => sum + exactly.count, 0);
  const extend = (allocation: Result[][], devices: Candidate[]): Result[][] | undefined => {
    const missing = total - allocation.flat().length;
    if (missing > devices.length || findBadChoice(claims, inventory, allocation)) return undefined;
    if (missing === 0) return allocation;
    const [next, ...rest] = devices;
    for (const { name, exactly, i } of requests) {
      if (countFor(name, allocation[i]!) === exactly.count) continue;
      const result = { request: name, ...next!, device: next!.device.name };
      const found = extend(allocation.with(i, [...allocation[i]!, result]), rest);
      if (found) return found;
    }
    return extend(allocation, rest);
  };
  return extend(
    claims.map(() => []),
    listDevices(inventory),
  );
}

/** Checks everything except the counts, so it also applies to a partial allocation. */
function findBadChoice(
  claims: readonly Claim[],
  inventory: Inventory,
  allocation: Result[][],
): string | undefined {
  const twice = allocation
    .flat()
    .find((each, i, all) => all.slice(0, i).some((other) => isSame(each, other)));
  for (const [i, { requests, constraints = [] }] of claims.entries()) {
    const results = allocation[i]!;
    const violation =
      results.map((each) => checkResult(each, requests, i, inventory)).find(Boolean) ??
      constraints.map((each) => checkConstraint(each, results, i, inventory)).find(Boolean);
    if (violation) return violation;
  }
  return (
    twice &&
    `Rule 10: ${formatId(twice)} is allocated twice. Track used devices across all requests. If you compare candidates by identity, note that each call to listFreeDevices creates new objects.`
  );
}

function checkResult(
  result: Result,
  requests: readonly Request[],
  claimIndex: number,
  inventory: Inventory,
): string | undefined {
  const request = requests.find(({ name }) => name === result.request);
  if (!request)
    return `Rule 8: The list for claims[${claimIndex}] has a device for "${result.request}", which isn't one of that claim's requests.`;
  const found = findDevice(result, inventory);
  if (!found) return `Rule 9: No slice has the device ${formatId(result)}.`;
  if (inventory.allocated.some((id) => isSame(id, result)))
    return `Rule 9: ${formatId(result)} isn't free. It's in inventory.allocated.`;
  const { deviceClassName, selectors = [] } = request.exactly;
  const { spec } = inventory.classes.find(({ metadata }) => metadata?.name === deviceClassName)!;
  const failed = [...(spec.selectors ?? []), ...selectors].find(
    ({ cel }) => !evaluate(cel.expression, found.driver, found.device),
  );
  return (
    failed &&
    `Rule 9: "${request.name}" in claims[${claimIndex}] got ${formatId(result)}, which fails the selector ${failed.cel.expression}.`
  );
}

function checkConstraint(
  { matchAttribute, requests }: DeviceConstraint,
  results: readonly Result[],
  claimIndex: number,
  inventory: Inventory,
): string | undefined {
  const covered = results.filter(({ request }) => !requests?.length || requests.includes(request));
  const values = covered.map((id) => readAttribute(findDevice(id, inventory)!, matchAttribute));
  const odd = values.findIndex((value) => !value || !deepEqual(value, values[0]));
  if (odd < 0) return undefined;
  const describe = (i: number): string =>
    `${formatId(covered[i]!)} has ${values[i] ? formatValue(values[i]) : 'no such attribute'}`;
  const culprits = values[odd] ? [0, odd] : [odd];
  return `Rule 11: claims[${claimIndex}] needs a matching ${matchAttribute}, but ${culprits.map(describe).join(' and ')}.`;
}

function checkCounts(
  { requests }: Claim,
  claimIndex: number,
  results: readonly Result[],
): string[] {
  return requests.flatMap(({ name, exactly: { count } }) => {
    const got = countFor(name, results);
    if (got === count) return [];
    const advice =
      got > count ? ' If you undo a choice (rule 12), remove it from the result too.' : '';
    return `Rule 9: "${name}" in claims[${claimIndex}] has a count of ${count}, but got ${got}.${advice}`;
  });
}

function countFor(name: string, results: readonly Result[]): number {
  return results.filter(({ request }) => request === name).length;
}

function readAttribute(
  { driver, device: { attributes = {} } }: Candidate,
  fullName: string,
): DeviceAttribute | undefined {
  return (
    attributes[fullName] ??
    Object.entries(attributes).find(([key]) => `${driver}/${key}` === fullName)?.[1]
  );
}

function listDevices({ slices }: Inventory): Candidate[] {
  return slices.flatMap(({ spec }) =>
    (spec.devices ?? []).map((device) => ({ driver: spec.driver, pool: spec.pool.name, device })),
  );
}

function findDevice(id: DeviceId, { slices }: Inventory): Candidate | undefined {
  for (const { spec } of slices) {
    const device = spec.devices?.find(({ name }) => name === id.device);
    if (device && spec.driver === id.driver && spec.pool.name === id.pool) return { ...id, device };
  }
  return undefined;
}

function isSame(a: DeviceId, b: DeviceId): boolean {
  return a.driver === b.driver && a.pool === b.pool && a.device === b.device;
}
