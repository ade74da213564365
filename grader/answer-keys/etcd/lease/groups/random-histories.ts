import { fromKey } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { LeasedStore, Lessor } from '#exercise/etcd/lease';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { describeCall, formatCalls, type LessorCall, type StoreCall } from '../calls.ts';
import { keys, lessorCalls, storeCalls } from '../histories.ts';
import { KeyLeaseModel } from '../key-lease-model.ts';
import { LessorModel, normalizeResponse } from '../model.ts';
import { expectAttachments, runCalls, runOnLessor } from '../run-history.ts';

/** Runs random call sequences on the learner's lessor and compares each response with a model. */
export function testRandomLessorCalls(): void {
  it('matches a simple model for random calls to the lessor', () => {
    const property = fc.property(casesOf(lessorCalls, 30), (histories) => {
      for (const calls of histories) checkLessorHistory(calls);
    });
    fc.assert(property, { numRuns: 1 });
  });
}

/**
 * Runs random changes through the learner's leased store and checks that the store and the lessor
 * agree.
 */
export function testRandomStoreCalls(): void {
  it('keeps the lessor and the store consistent through random puts, deletions, writes and revokes', () => {
    const property = fc.property(casesOf(storeCalls, 10), (histories) => {
      for (const calls of histories) checkStoreHistory(calls);
    });
    fc.assert(property, { numRuns: 1 });
  });
}

function checkLessorHistory(calls: readonly LessorCall[]): void {
  const store = new MvccStore();
  for (const key of keys) store.put(key, 'x');
  const model = new LessorModel(keys);
  const results = runOnLessor(calls, { new: Lessor, args: [store] });
  for (const [i, call] of calls.entries()) {
    const description = `What a new lessor returned for ${describeCall(calls, i)}`;
    expect(normalizeResponse(call, results[i]), description).toEqual(model.run(call));
  }
}

function checkStoreHistory(calls: readonly StoreCall[]): void {
  const store = new MvccStore();
  const lessor = new Lessor(store);
  const results = runCalls(calls, lessor, new LeasedStore(store, lessor));
  const model = new KeyLeaseModel();
  for (const [i, call] of calls.entries())
    expect(results[i], `The outcome of each change in ${describeCall(calls, i)}`).toEqual(
      model.run(call),
    );
  const { kvs } = store.range('a', { rangeEnd: fromKey });
  const description = `after ${formatCalls(calls)}`;
  expect(
    kvs.map(({ key, lease }) => [key, lease]),
    `Keys in the store, each with its lease, ${description}`,
  ).toEqual(model.entries);
  expectAttachments(lessor, model, description);
}
