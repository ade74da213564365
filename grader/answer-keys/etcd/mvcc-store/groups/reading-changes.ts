import { fromKey } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { MvccStore } from '#exercise/etcd/mvcc-store';
import { attachCalls, batch, batchAll } from '#suite';
import { expectEtcdError, expectNoEtcdError, sortDeletions } from '../expectations.ts';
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
import { formatOperation, type Operation } from '../operations.ts';

/**
 * Tests `changes`, which returns the events from a revision on (rules 13 and 14 of the exercise's
 * brief), then compares the whole store with a model on random calls. `createStore` applies its
 * arguments to an empty store at revision 1, so the first put is revision 2.
 */
export function testReadingChanges(): void {
  it('returns the changes from the given revision on, in order (rule 13)', () => {
    const store = createStore(put('b', 'x'), put('a', 'y', { lease: 7 }), put('b', 'z'));
    expect(store.changes(3), 'The puts have revisions 2, 3 and 4').toEqual([
      {
        type: 'PUT',
        kv: { key: 'a', value: 'y', createRevision: 3, modRevision: 3, version: 1, lease: 7 },
      },
      {
        type: 'PUT',
        kv: { key: 'b', value: 'z', createRevision: 2, modRevision: 4, version: 2, lease: 0 },
      },
    ]);
    expect(store.changes(2), 'The puts have revisions 2, 3 and 4').toHaveLength(3);
  });

  it('reports only the key and revision of a deletion (rule 13)', () => {
    const store = createStore(
      ...[put('b', 'x', { lease: 7 }), put('a', 'y')],
      deleteRange('a', { rangeEnd: fromKey }),
    );
    const tombstone = { value: '', createRevision: 0, modRevision: 4, version: 0, lease: 0 };
    expect(
      sortDeletions(store.changes(4)),
      'Revision 4 deletes both "a" and "b". Compared: the result of changes, with deletions sorted by key',
    ).toEqual([
      { type: 'DELETE', kv: { key: 'a', ...tombstone } },
      { type: 'DELETE', kv: { key: 'b', ...tombstone } },
    ]);
  });

  it('returns no changes for a future revision (rule 13)', () => {
    const store = createStore(put('a', 'x'));
    expect(store.changes(3), 'The store is only at revision 2').toEqual([]);
    expect(store.changes(9), 'The store is only at revision 2').toEqual([]);
  });

  it('returns the changes within a revision in the order they were made (rule 13)', () => {
    const store = createStore();
    const txn = store.write();
    applyCalls(txn, put('b', 'x'), put('a', 'y'), deleteRange('b'));
    expect(
      store.changes(2),
      "This check isn't about the order. The write hasn't ended yet, so it has no changes to report",
    ).toEqual([]);
    txn.end();
    store.compact(1);
    expect(
      store.changes(2),
      'One write put "b", put "a" and deleted "b", and then compact(1) ran',
    ).toMatchObject([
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
    expect(store.changes(2), 'One write put "a" twice').toMatchObject([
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
    expect(
      store.changes(5),
      'Rules 7 and 13: "a" was already gone, so revision 5 deletes only "b"',
    ).toMatchObject([{ type: 'DELETE', kv: { key: 'b' } }]);
  });

  it('keeps the changes after a compaction, in order (rules 12 and 13)', () => {
    const store = createStore(
      ...putKeys('a', 'b', 'b'),
      deleteRange('a'),
      put('b', 'y'),
      compact(3),
    );
    expect(
      store.changes(4),
      '"b" is put at revision 4, "a" is deleted at 5, and "b" is put at 6. Then compact(3) runs',
    ).toMatchObject([
      { type: 'PUT', kv: { key: 'b', modRevision: 4 } },
      { type: 'DELETE', kv: { key: 'a', modRevision: 5 } },
      { type: 'PUT', kv: { key: 'b', modRevision: 6 } },
    ]);
  });

  it('rejects requests for changes at or below the compacted revision (rule 14)', () => {
    const store = createStore();
    expectEtcdError(
      () => store.changes(0),
      'Compacted',
      'A new store has compactRevision 0, so changes(0)',
    );
    applyCalls(store, ...putKeys('a', 'a', 'a'), compact(3));
    expectEtcdError(() => store.changes(2), 'Compacted', 'After compact(3), changes(2)');
    expectEtcdError(() => store.changes(3), 'Compacted', 'After compact(3), changes(3)');
    const note =
      'Rules 13 and 14: This is the ordinary case: revision 4 is above compactRevision, which is 3.';
    expect(
      expectNoEtcdError(() => store.changes(4), note),
      note,
    ).toMatchObject([{ type: 'PUT', kv: { key: 'a', version: 3 } }]);
  });

  it('returns new changes to a reader that asks again, even after a compaction (rule 13)', () => {
    const store = createStore(...putKeys('a', 'a'));
    expect(
      store.changes(4),
      'The first call is the ordinary case of a future revision: the store is only at 3',
    ).toEqual([]);
    applyCalls(store, put('b', 'new'), compact(3));
    expect(
      store.changes(4),
      '"b" was put at revision 4, between the two calls to changes',
    ).toMatchObject([{ type: 'PUT', kv: { key: 'b', modRevision: 4 } }]);
  });

  it('reads and compacts all of a long history (rule 13)', () => {
    const store = createStore();
    batch(store, Array(1100).fill(['put', 'a', 'same']));
    store.compact(3);
    expect(
      store.changes(4).length,
      'Revisions 4 to 1101 have one put each. Compared: the number of changes returned',
    ).toBe(1098);
    store.compact(1101);
    expect(
      store.versionCount,
      'Rule 12: compact(1101) should keep only the last of the 1,100 puts',
    ).toBe(1);
  });

  it('lets a reader that fell behind relist and continue from there (rule 14)', () => {
    const store = createStore(...putKeys('a', 'b', 'a', 'c'), deleteRange('b'), compact(5));
    const description = 'changes(3), from a reader at revision 2 of a store compacted at 5,';
    expectEtcdError(() => store.changes(3), 'Compacted', description);

    const { kvs, revision } = store.range('a', { rangeEnd: fromKey });
    const versions = kvs.map(({ key, version }) => ({ key, version }));
    expect(versions, 'Rule 12. Compared: the keys and versions that range found').toEqual([
      { key: 'a', version: 2 },
      { key: 'c', version: 1 },
    ]);
    store.put('b', 'back');
    expect(
      store.changes(revision + 1),
      'Rules 13 and 8: "b" was deleted at revision 6, and recreated at 7',
    ).toMatchObject([
      { type: 'PUT', kv: { key: 'b', value: 'back', createRevision: 7, version: 1 } },
    ]);
  });

  it('matches a model that copies every revision, for random calls', async () => {
    const property = fc.property(casesOf(anyHistory, 25), (histories) => {
      for (const history of histories) expectToMatchModel(history);
    });
    await fc.assert(property, { numRuns: 1 });
  });
}

const rulesByMethod: Record<Operation[0], string> = {
  put: 'Rules 1 to 3',
  range: 'Rules 5, 8 and 10',
  deleteRange: 'Rules 7 and 9',
  compact: 'Rules 10 and 11',
  changes: 'Rules 13 and 14',
};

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
    for (const [i, result] of results.entries()) {
      const [method] = history[i]!;
      attachCalls(() => history.slice(0, i + 1).map(formatOperation));
      expect(
        result,
        `${rulesByMethod[method]}. Compared: the outcome of the last ${method}`,
      ).toEqual(expected[i]);
    }
    throw error;
  }
  if ((count as number) > model.versionCount) attachCalls(() => history.map(formatOperation));
  const message = 'Rule 12. Compared: versionCount after these calls';
  expect(count, message).toBeLessThanOrEqual(model.versionCount);
}
