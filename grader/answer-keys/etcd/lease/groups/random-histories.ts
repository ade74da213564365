import { fromKey } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { LeasedStore, Lessor } from '#exercise/etcd/lease';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { attachCalls } from '#suite';
import { formatCall, type LessorCall, type StoreCall } from '../calls.ts';
import { keys, lessorCalls, storeCalls } from '../histories.ts';
import { KeyLeaseModel } from '../key-lease-model.ts';
import { LessorModel, normalizeResponse } from '../model.ts';
import { expectAttachments, runCalls, runOnLessor } from '../run-history.ts';

/** Runs random call sequences on the learner's lessor and compares each response with a model. */
export function testRandomLessorCalls(): void {
  it('matches a simple model for random calls to the lessor', async () => {
    const property = fc.property(casesOf(lessorCalls, 30), (histories) => {
      for (const calls of histories) checkLessorHistory(calls);
    });
    await fc.assert(property, { numRuns: 1 });
  });
}

/**
 * Runs random changes through the learner's leased store and checks that the store and the lessor
 * agree.
 */
export function testRandomStoreCalls(): void {
  it('keeps the lessor and the store consistent through random puts, deletions, writes and revokes', async () => {
    const property = fc.property(casesOf(storeCalls, 10), (histories) => {
      for (const calls of histories) checkStoreHistory(calls);
    });
    await fc.assert(property, { numRuns: 1 });
  });
}

/** The other methods are provided, and only read what grant, attach and revoke have stored. */
const rulesByMethod: Partial<Record<LessorCall[0], string>> = {
  grant: 'Rules 1 to 3',
  timeToLive: 'Rules 4 and 12',
  attach: 'Rule 6',
  revoke: 'Rules 7 and 9',
  expired: 'Rules 10 to 12',
  keepAlive: 'Rule 13',
};

function checkLessorHistory(calls: readonly LessorCall[]): void {
  const store = new MvccStore();
  for (const key of keys) store.put(key, 'x');
  const model = new LessorModel(keys);
  attachCalls(() => calls.map(formatCall));
  const results = runOnLessor(calls, { new: Lessor, args: [store] });
  for (const [i, call] of calls.entries()) {
    attachCalls(() => calls.slice(0, i + 1).map(formatCall));
    expect(
      normalizeResponse(call, results[i]),
      `${rulesByMethod[call[0]] ?? 'Rules 1, 6 and 9'}. Compared: the outcome of the last ${call[0]}`,
    ).toEqual(model.run(call));
  }
}

function checkStoreHistory(calls: readonly StoreCall[]): void {
  const store = new MvccStore();
  const lessor = new Lessor(store);
  attachCalls(() => calls.map(formatCall));
  const results = runCalls(calls, lessor, new LeasedStore(store, lessor));
  const model = new KeyLeaseModel();
  for (const [i, call] of calls.entries()) {
    attachCalls(() => calls.slice(0, i + 1).map(formatCall));
    expect(results[i], 'Compared: the outcome of each change in the last call').toEqual(
      model.run(call),
    );
  }
  const { kvs } = store.range('a', { rangeEnd: fromKey });
  expect(
    kvs.map(({ key, lease }) => [key, lease]),
    'Rules 14 and 15. Compared: [key, lease] for each key in the store afterward',
  ).toEqual(model.entries);
  expectAttachments(lessor, model);
}
