import { EtcdError, fromKey, type MultiVersionStore, type RangeOptions } from 'course/kit';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { RegionStore } from '../regions/region-store.ts';
import type { Snapshot } from '../saved/snapshot.ts';

type Store = new () => MultiVersionStore;
/** Operations that run inside a transaction use only the methods that a transaction has. */
type Operation = (store: MultiVersionStore) => unknown;

/**
 * Few keys, so that operations collide. One is outside the Basic Multilingual Plane, and one
 * contains a byte that isn't valid UTF-8.
 */
const key = fc.constantFrom('a', 'ab', 'b', 'c', '\u{1f600}', '\udc80');
const rangeEnd = fc.option(fc.constantFrom('b', 'd', fromKey), { nil: undefined });
const revision = fc.oneof(fc.constant(0), fc.nat(25));
const prevKv = fc.boolean();

const put = fc.record({ key, value: fc.constantFrom('', '1', '2'), lease: fc.nat(2), prevKv }).map(
  ({ key, value, ...options }): Operation =>
    (store) =>
      store.put(key, value, options),
);
const remove = fc.record({ key, rangeEnd, prevKv }).map(
  ({ key, ...options }): Operation =>
    (store) =>
      store.deleteRange(key, options),
);
const sort = fc.record({
  target: fc.constantFrom('key', 'version', 'create', 'mod', 'value'),
  order: fc.constantFrom('ascend', 'descend'),
});
const range = fc
  .record({
    key: fc.oneof(key, fc.constant('')),
    rangeEnd: fc.constantFrom(undefined, fromKey, fromKey, 'c'),
    revision,
    limit: fc.nat(3),
    sort: fc.option(sort, { nil: undefined }),
    keysOnly: fc.boolean(),
    countOnly: fc.integer({ min: 0, max: 9 }).map((n) => n === 0),
  })
  .map(
    ({ key, ...options }): Operation =>
      (store) =>
        store.range(key, options as RangeOptions),
  );
const write = fc.array(fc.oneof(put, put, remove, range), { maxLength: 4 }).map(
  (operations): Operation =>
    (store) => {
      const txn = store.write();
      const results = operations.map((operation) =>
        runOperation(txn as unknown as MultiVersionStore, operation),
      );
      return { answers: results, end: txn.end() };
    },
);
const changes = fc.nat(25).map(
  (from): Operation =>
    (store) =>
      store.changes(from),
);
const compact = fc.nat(25).map(
  (revision): Operation =>
    (store) =>
      store.compact(revision),
);
const reopen = fc.constant('reopen' as const);

/**
 * Property test: a RegionStore that is saved and reopened at random must behave like a single store
 * that is compacted at those points. Regions with more than `maxVersions` versions are split.
 */
export async function expectSameAsSingleStore(
  Store: Store,
  maxVersions: number,
  numRuns = 300,
): Promise<void> {
  const operation = fc.oneof(
    put,
    put,
    put,
    put,
    remove,
    range,
    range,
    write,
    changes,
    compact,
    reopen,
  );
  const property = fc.property(
    fc.array(operation, { maxLength: 40, size: 'max' }),
    (operations) => {
      const control = new Store();
      const open = (snapshot: Pick<Snapshot, 'revision' | 'kvs'>) =>
        new RegionStore(() => new Store(), snapshot, maxVersions);
      let reopened = open({ revision: 1, kvs: [] });
      for (const operation of operations) {
        if (operation === 'reopen') reopened = open(snapshotAndCompact(reopened, control));
        else expect(runOperation(reopened, operation)).toEqual(runOperation(control, operation));
      }
      expect(getVisibleState(reopened)).toEqual(getVisibleState(control));
      const fresh = open(snapshotAndCompact(reopened, control));
      if (reopened.revision > Math.max(1, reopened.compactRevision))
        reopened.compact(reopened.revision);
      expect(reopened.size.inUse).toBe(fresh.size.inUse);
    },
  );
  await fc.assert(property, { seed: 1, numRuns });
}

function snapshotAndCompact(regionStore: MultiVersionStore, control: MultiVersionStore) {
  const { revision } = regionStore;
  if (revision > Math.max(1, control.compactRevision)) control.compact(revision);
  return { revision, kvs: allKeys(regionStore) };
}

function getVisibleState(store: MultiVersionStore) {
  const { revision, compactRevision } = store;
  return { revision, compactRevision, kvs: allKeys(store) };
}

function allKeys(store: MultiVersionStore) {
  return store.range(fromKey, { rangeEnd: fromKey }).kvs;
}

function runOperation(store: MultiVersionStore, operation: Operation): unknown {
  try {
    return operation(store);
  } catch (error) {
    if (error instanceof EtcdError) return error.code;
    throw error;
  }
}
