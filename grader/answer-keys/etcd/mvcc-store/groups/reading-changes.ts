import { fromKey } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { MvccStore } from '#exercise/etcd/mvcc-store';
import { batch, batchAll } from '#suite';
import { expectEtcdError, sortDeletions } from '../expectations.ts';
import {
  applyCalls,
  compact,
  createStore,
  deleteRange,
  put,
  putKeys,
  toBatchSteps,
} from '../harness.ts';
import { anyHistory } from '../histories.ts';
import { readOutcome, StoreModel } from '../model.ts';
import { describeOperation, formatOperations, type Operation } from '../operations.ts';

/**
 * Tests `changes`, which returns the events from a revision on (rules 13 and 14 of the exercise's
 * brief), then compares the whole store with a model on random calls. `createStore` applies its
 * arguments to an empty store at revision 1, so the first put is revision 2.
 */
export function testReadingChanges(): void {
  it('returns the changes from the given revision on, in order (rule 13)', () => {
    const store = createStore(put('b', 'x'), put('a', 'y', { lease: 7 }), put('b', 'z'));
    expect(store.changes(3)).toEqual([
      {
        type: 'PUT',
        kv: { key: 'a', value: 'y', createRevision: 3, modRevision: 3, version: 1, lease: 7 },
      },
      {
        type: 'PUT',
        kv: { key: 'b', value: 'z', createRevision: 2, modRevision: 4, version: 2, lease: 0 },
      },
    ]);
    expect(store.changes(2), 'All three changes, from revision 2 on').toHaveLength(3);
  });

  it('reports only the key and revision of a deletion (rule 13)', () => {
    const store = createStore(
      ...[put('b', 'x', { lease: 7 }), put('a', 'y')],
      deleteRange('a', { rangeEnd: fromKey }),
    );
    const tombstone = { value: '', createRevision: 0, modRevision: 4, version: 0, lease: 0 };
    expect(sortDeletions(store.changes(4)), 'The changes, in any order').toEqual([
      { type: 'DELETE', kv: { key: 'a', ...tombstone } },
      { type: 'DELETE', kv: { key: 'b', ...tombstone } },
    ]);
  });

  it('returns the changes within a revision in the order they were made (rule 13)', () => {
    const store = createStore();
    const txn = store.write();
    applyCalls(txn, put('b', 'x'), put('a', 'y'), deleteRange('b'));
    expect(store.changes(2), 'Changes before the write ends').toEqual([]);
    txn.end();
    store.compact(1);
    expect(store.changes(2), 'Changes after the write has ended').toMatchObject([
      { type: 'PUT', kv: { key: 'b', modRevision: 2 } },
      { type: 'PUT', kv: { key: 'a', modRevision: 2 } },
      { type: 'DELETE', kv: { key: 'b', modRevision: 2 } },
    ]);
  });

  it('returns every change when one write changes a key several times (rule 13)', () => {
    const store = createStore();
    const txn = store.write();
    applyCalls(txn, put('a', 'x'), put('a', 'y'));
    txn.end();
    expect(store.changes(2), 'Changes from a write that put "a" twice').toMatchObject([
      { type: 'PUT', kv: { key: 'a', value: 'x', modRevision: 2, version: 1 } },
      { type: 'PUT', kv: { key: 'a', value: 'y', modRevision: 2, version: 2 } },
    ]);
  });

  it("doesn't report a put of an empty value as a deletion (rule 13)", () => {
    const store = createStore(put('a', ''));
    expect(store.changes(1)).toMatchObject([{ type: 'PUT', kv: { key: 'a', version: 1 } }]);
  });

  it("records no deletion for a key that doesn't exist (rules 7 and 13)", () => {
    const store = createStore(
      ...putKeys('a', 'b'),
      deleteRange('a'),
      deleteRange('a', { rangeEnd: 'c' }),
    );
    expect(store.changes(5)).toMatchObject([{ type: 'DELETE', kv: { key: 'b' } }]);
  });

  it('keeps the changes after a compaction, in order (rules 12 and 13)', () => {
    const store = createStore(
      ...putKeys('a', 'b', 'b'),
      deleteRange('a'),
      put('b', 'y'),
      compact(3),
    );
    expect(store.changes(4)).toMatchObject([
      { type: 'PUT', kv: { key: 'b', modRevision: 4 } },
      { type: 'DELETE', kv: { key: 'a', modRevision: 5 } },
      { type: 'PUT', kv: { key: 'b', modRevision: 6 } },
    ]);
  });

  it('returns no changes for a future revision (rule 13)', () => {
    const store = createStore(put('a', 'x'));
    expect(store.changes(3), 'Changes from the next revision on').toEqual([]);
    expect(store.changes(9), 'Changes from revision 9 on, with the store at 2').toEqual([]);
  });

  it('rejects requests for changes at or below the compacted revision (rule 14)', () => {
    const store = createStore();
    expectEtcdError(() => store.changes(0), 'Compacted', 'changes(0) before any compaction');
    applyCalls(store, ...putKeys('a', 'a', 'a'), compact(3));
    expectEtcdError(() => store.changes(2), 'Compacted', 'changes starting below compactRevision');
    expectEtcdError(() => store.changes(3), 'Compacted', 'changes starting at compactRevision');
    expect(store.changes(4), 'Changes after compactRevision').toMatchObject([
      { type: 'PUT', kv: { key: 'a', version: 3 } },
    ]);
  });

  it('returns new changes to a reader that asks again, even after a compaction (rule 13)', () => {
    const store = createStore(...putKeys('a', 'a'));
    expect(store.changes(4), 'Changes from the next revision on').toEqual([]);
    applyCalls(store, put('b', 'new'), compact(3));
    expect(
      store.changes(4),
      'The same call after a put to b and compact(3), rule 13',
    ).toMatchObject([{ type: 'PUT', kv: { key: 'b', modRevision: 4 } }]);
  });

  it('reads and compacts all of a long history (rule 13)', () => {
    const store = createStore();
    batch(store, Array(1100).fill(['put', 'a', 'same']));
    store.compact(3);
    expect(store.changes(4).length, 'Number of changes after 1,100 puts and compact(3)').toBe(1098);
    store.compact(1101);
    expect(store.versionCount, 'versionCount after compact(1101), the last put, rule 12').toBe(1);
  });

  it('lets a reader that fell behind relist and continue from there (rule 14)', () => {
    const store = createStore(...putKeys('a', 'b', 'a', 'c'), deleteRange('b'), compact(5));
    const description = 'changes(3), from a reader at revision 2 of a store compacted at 5,';
    expectEtcdError(() => store.changes(3), 'Compacted', description);

    const { kvs, revision } = store.range('a', { rangeEnd: fromKey });
    const versions = kvs.map(({ key, version }) => [key, version]);
    expect(versions, 'Keys and versions in the new list').toEqual([
      ['a', 2],
      ['c', 1],
    ]);
    store.put('b', 'back');
    expect(store.changes(revision + 1), 'Changes after the new list').toMatchObject([
      { type: 'PUT', kv: { key: 'b', value: 'back', createRevision: 7, version: 1 } },
    ]);
  });

  it('matches a model that copies every revision, for random calls', () => {
    const property = fc.property(casesOf(anyHistory, 25), (histories) => {
      for (const history of histories) expectToMatchModel(history);
    });
    fc.assert(property, { numRuns: 1 });
  });
}

/**
 * Compares all results with the model at once, which is fast. On a mismatch, reports the first
 * wrong result and the calls that led to it.
 */
function expectToMatchModel(history: readonly Operation[]): void {
  const model = new StoreModel();
  const steps = [{ new: MvccStore }, ...toBatchSteps(0, history), { on: 0, get: 'versionCount' }];
  const results = batchAll(steps)
    .slice(1)
    .map(readOutcome)
    .map((result) => (Array.isArray(result) ? sortDeletions(result) : result));
  const count = results.pop();
  const expected = history.map((operation) => model.run(operation));
  try {
    expect(results).toEqual(expected);
  } catch (error) {
    for (const [i, result] of results.entries())
      expect(result, `Call: ${describeOperation(history, i)}`).toEqual(expected[i]);
    throw error;
  }
  const message = `versionCount after these calls: ${formatOperations(history)}`;
  expect(count, message).toBeLessThanOrEqual(model.versionCount);
}
