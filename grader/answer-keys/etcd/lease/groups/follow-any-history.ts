import { fromKey } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { LeasedStore, Lessor } from '#exercise/etcd/lease';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { Books } from '../books.ts';
import { describeCall, type LessorCall, type StoreCall, writeCalls } from '../calls.ts';
import { keys, lessorCalls, storeCalls } from '../histories.ts';
import { LessorModel, makeComparable } from '../model.ts';
import { expectBooks, runCalls, runOnLessor } from '../run-history.ts';

export function checkLessorCalls(): void {
  it('matches a simple model for random calls to the lessor', () => {
    const property = fc.property(casesOf(lessorCalls, 30), (histories) => {
      for (const calls of histories) followLessor(calls);
    });
    fc.assert(property, { numRuns: 1 });
  });
}

export function checkStoreCalls(): void {
  it('keeps the lessor and the store consistent through random puts, deletions, writes and revokes', () => {
    const property = fc.property(casesOf(storeCalls, 10), (histories) => {
      for (const calls of histories) followStore(calls);
    });
    fc.assert(property, { numRuns: 1 });
  });
}

function followLessor(calls: readonly LessorCall[]): void {
  const store = new MvccStore();
  for (const key of keys) store.put(key, 'x');
  const model = new LessorModel(keys);
  const answers = runOnLessor(calls, { new: Lessor, args: [store] });
  for (const [i, call] of calls.entries()) {
    const what = `What a new lessor returned for ${describeCall(calls, i)}`;
    expect(makeComparable(call, answers[i]), what).toEqual(model.run(call));
  }
}

function followStore(calls: readonly StoreCall[]): void {
  const store = new MvccStore();
  const lessor = new Lessor(store);
  const answers = runCalls(calls, lessor, new LeasedStore(store, lessor));
  const books = new Books();
  for (const [i, call] of calls.entries())
    expect(answers[i], `The outcome of each change in ${describeCall(calls, i)}`).toEqual(
      books.run(call),
    );
  const { kvs } = store.range('a', { rangeEnd: fromKey });
  const what = `after ${writeCalls(calls)}`;
  expect(
    kvs.map(({ key, lease }) => [key, lease]),
    `Keys in the store, each with its lease, ${what}`,
  ).toEqual(books.entries);
  expectBooks(lessor, books, what);
}
