import type { DeviceRequestAllocationResult as Result } from 'course/kit';
import { allocate, type Claim, type Inventory } from '#exercise/scheduler/device-allocation';
import { attachCalls, batch, runBeside } from '#suite';
import { BrokenRule } from './broken-rule.ts';
import { createEvaluate } from './evaluate.ts';
import { formatAllocation, formatCall } from './format.ts';
import { findAllocation, findViolation } from './model.ts';

export type Case = readonly [claims: readonly Claim[], inventory: Inventory];

/** Requires `allocate` to return any valid allocation for each case, or undefined if it has none. */
export function checkAllocate(...cases: readonly Case[]): void {
  const evaluate = runBeside(allocate, createEvaluate);
  attachCalls(() => [formatCall(...cases[0]!)]);
  const outcomes = batch(
    allocate,
    cases.map((each) => [...each, evaluate]),
  );
  for (const [i, outcome] of outcomes.entries()) {
    attachCalls(() => [formatCall(...cases[i]!)]);
    if ('error' in outcome) throw outcome.error;
    const mistake = findMistake(cases[i]!, outcome.value);
    if (mistake) throw new BrokenRule(mistake);
  }
}

/**
 * Checks a case with its devices in both orders, so that a greedy allocator can't get lucky by
 * starting from the other end.
 */
export function checkBothOrders(claims: readonly Claim[], inventory: Inventory): void {
  const slices = inventory.slices.map((each) => ({
    ...each,
    spec: { ...each.spec, devices: each.spec.devices!.toReversed() },
  }));
  checkAllocate([claims, inventory], [claims, { ...inventory, slices }]);
}

function findMistake([claims, inventory]: Case, value: unknown): string | undefined {
  if (value === undefined) {
    const missed = findAllocation(claims, inventory);
    return (
      missed &&
      `Rule 12: allocate returned undefined, but this allocation is valid: ${formatAllocation(missed)}.`
    );
  }
  const isWellFormed = isAllocation(value) && value.length === claims.length;
  const violation = isWellFormed
    ? findViolation(claims, inventory, value)
    : 'Rule 8: The result must have one list per claim, of { request, driver, pool, device }, which are all strings.';
  if (!violation) return undefined;
  const returned = `allocate returned ${isWellFormed ? formatAllocation(value) : JSON.stringify(value)}`;
  if (findAllocation(claims, inventory)) return `${violation} ${returned}.`;
  return `${isWellFormed ? violation : 'Rule 9:'} ${returned}, but no valid allocation exists, so it must return undefined.`;
}

function isAllocation(value: unknown): value is Result[][] {
  const isResult = (each?: Result): boolean =>
    [each?.request, each?.driver, each?.pool, each?.device].every(
      (field) => typeof field === 'string',
    );
  return Array.isArray(value) && value.every((list) => Array.isArray(list) && list.every(isResult));
}
