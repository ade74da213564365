import type {
  DeleteRangeResponse,
  KeyOperations,
  Leases,
  LeaseTimeToLiveResponse,
} from 'course/kit';
import { expect } from 'vitest';
import { batch, batchAll } from '#suite';
import { formatDeletion, type LessorCall, type StoreCall } from './calls.ts';
import { ids, keys } from './histories.ts';
import type { KeyLeaseModel } from './key-lease-model.ts';
import { type Rejection, readOutcome } from './model.ts';

type BatchStep = Parameters<typeof batchAll>[0][number];

/** Creates a lessor and runs all the calls on it, using a single round trip to the sandbox. */
export function runOnLessor(calls: readonly LessorCall[], createLessor: BatchStep): unknown[] {
  const steps = calls.map(([method, ...args]) => ({ on: 0, method, args }));
  return batchAll([createLessor, ...steps])
    .slice(1)
    .map(readOutcome);
}

/**
 * Runs all the calls in a single round trip. For each call, returns the outcomes of its changes: an
 * error code, `done`, or what was deleted.
 */
export function runCalls(
  calls: readonly StoreCall[],
  lessor: Leases,
  leased: KeyOperations,
): string[][] {
  const steps: BatchStep[] = [];
  const stepIndexes = calls.map((call) => appendSteps(call, steps, lessor, leased));
  const outcomes = batchAll(steps).map(readOutcome);
  return stepIndexes.map((indexes) => indexes.map((i) => formatOutcome(outcomes[i])));
}

function formatOutcome(outcome: unknown): string {
  const { refused, deleted, prevKvs } = (outcome ?? {}) as Partial<Rejection & DeleteRangeResponse>;
  if (refused !== undefined) return refused;
  if (deleted === undefined) return 'done';
  return formatDeletion(
    deleted,
    Array.isArray(prevKvs) ? prevKvs.map((kv) => `${kv?.key}`) : undefined,
  );
}

/**
 * Appends a call's batch steps to `steps`, and returns the indexes of those that can be rejected.
 */
function appendSteps(
  call: StoreCall,
  steps: BatchStep[],
  lessor: Leases,
  leased: KeyOperations,
): number[] {
  if (call[0] !== 'write') {
    const [method, ...args] = call;
    const on = method === 'put' || method === 'deleteRange' ? leased : lessor;
    return [steps.push({ on, method, args }) - 1];
  }
  const txn = steps.push({ on: leased, method: 'write' }) - 1;
  const indexes = call[1].map(
    ([method, ...args]) => steps.push({ on: txn, method, args: [...args] }) - 1,
  );
  steps.push({ on: txn, method: 'end' });
  return indexes;
}

/**
 * Checks the lessor against the model in both directions: each key's lease, and each lease's keys.
 */
export function expectAttachments(lessor: Leases, { entries }: KeyLeaseModel): void {
  const results = batch(lessor, [
    ...keys.map((key) => ['leaseOf', key]),
    ...ids.map((id) => ['timeToLive', id, 0]),
  ]).map(readOutcome);
  const leaseOf = new Map(entries);
  for (const [i, key] of keys.entries())
    expect(results[i], `Rules 14 and 17. Compared: leaseOf("${key}") afterward`).toEqual(
      leaseOf.get(key) ?? 0,
    );
  for (const [i, id] of ids.entries())
    expect(
      getSortedKeys(results[keys.length + i] as LeaseTimeToLiveResponse),
      `Rules 14 and 17. Compared: the keys on lease ${id} afterward, sorted`,
    ).toEqual(entries.filter(([, lease]) => lease === id).map(([key]) => key));
}

export function getSortedKeys({ keys }: LeaseTimeToLiveResponse): string[] {
  return [...keys].sort();
}
