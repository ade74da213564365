// fast-check generators for histories, which are random sequences of store calls.
import { fromKey } from 'course/kit';
import * as fc from 'fast-check';
import { edgeNumbers, oneOf, withGaps } from '#lifelike';
import { StoreModel } from './model.ts';
import type { Operation } from './operations.ts';

type KeySet = readonly string[];

const longKey = 'w'.repeat(253);

/**
 * Each history uses one of these key sets. They're small so that calls touch the same keys, and
 * sorted and similar so that range boundaries matter.
 */
const keySets: readonly KeySet[] = [
  ['a', 'a/', 'a/b', 'a0', 'b'],
  ['dev/web', 'dev/web-0', 'dev/web-10', 'dev/web2', 'dev2/web'],
  ['WEB', 'Web', '__proto__', 'constructor', 'web'],
  ['B', 'é', 'Ａ', '😀', '😀a'],
  [longKey, `${longKey}-0`, `${longKey}2`, `${longKey}w`, `${longKey}w2`],
];

/**
 * Keys and operations are generated as functions, because a key depends on the chosen key set and
 * the interesting revisions depend on the earlier calls.
 */
type KeySelector = (keySet: KeySet) => string;
type OperationFactory = (store: StoreModel, keySet: KeySet) => Operation;

const firstKey: KeySelector = (keySet) => keySet[0]!;
const key = oneOf([0, 1, 2, 3, 4]).map((index): KeySelector => {
  return (keySet) => keySet[index]!;
});
const end = fc.oneof(
  key,
  fc.constant(() => fromKey),
  fc.constant(() => fromKey),
);
const value = fc.constantFrom('', 'x', 'y');
const lease = oneOf(edgeNumbers);

const put = fc
  .tuple(key, value, withGaps({ lease, prevKv: fc.boolean() }))
  .map(([key, ...args]): OperationFactory => {
    return (_store, keySet) => ['put', key(keySet), ...args];
  });

const deleteRange = fc
  .tuple(key, withGaps({ end, prevKv: fc.boolean() }))
  .map(([key, { end, ...options }]): OperationFactory => {
    return (_store, keySet) => [
      'deleteRange',
      key(keySet),
      { ...options, ...resolveRangeEnd(keySet, end) },
    ];
  });

/** An arbitrary revision, or one near the compacted or current revision, where the rules change. */
const moment = fc.oneof(
  fc.nat({ max: 16 }).map((revision) => () => revision),
  revisionNear('compactRevision', -1, 0, 0, 1),
  revisionNear('revision', -2, -1, 0, 0, 1),
);

/** Half of the reads start at the lowest key, since those match the most. */
const range = fc
  .tuple(fc.oneof(key, fc.constant(firstKey)), withGaps({ end, moment }))
  .map(([key, { end, moment }]): OperationFactory => {
    return (store, keySet) => [
      'range',
      key(keySet),
      { ...resolveRangeEnd(keySet, end), ...(moment && { revision: moment(store) }) },
    ];
  });

const compact = moment.map(
  (getRevision): OperationFactory =>
    (store) => ['compact', Math.max(1, getRevision(store))],
);
const changes = moment.map(
  (getRevision): OperationFactory =>
    (store) => ['changes', getRevision(store)],
);

const factories = fc.array(
  fc.oneof(
    { weight: 8, arbitrary: put },
    { weight: 8, arbitrary: range },
    { weight: 3, arbitrary: deleteRange },
    { weight: 2, arbitrary: compact },
    { weight: 1, arbitrary: changes },
  ),
  { minLength: 1, maxLength: 30, size: 'max' },
);

/**
 * Every history ends by compacting and reading all keys, which exposes anything that the compaction
 * corrupted.
 */
const finalOperations: readonly OperationFactory[] = [
  (store) => ['compact', Math.max(1, store.revision - 1)],
  (store, keySet) => [
    'range',
    firstKey(keySet),
    { rangeEnd: fromKey, revision: store.compactRevision },
  ],
  (_store, keySet) => ['range', firstKey(keySet), { rangeEnd: fromKey }],
];

/** Random calls on a new store, followed by a compaction. */
export const anyHistory: fc.Arbitrary<Operation[]> = fc
  .tuple(oneOf(keySets), factories)
  .map(([keySet, factories]) => {
    const store = new StoreModel();
    return [...factories, ...finalOperations].map((factory) => {
      const operation = factory(store, keySet);
      store.run(operation);
      return operation;
    });
  });

function resolveRangeEnd(keySet: KeySet, end: KeySelector | undefined): { rangeEnd?: string } {
  return end ? { rangeEnd: end(keySet) } : {};
}

/** Generates a revision at one of these offsets from the store's compacted or current revision. */
function revisionNear(base: 'compactRevision' | 'revision', ...offsets: number[]) {
  return fc
    .constantFrom(...offsets)
    .map((offset) => (store: StoreModel) => Math.max(0, store[base] + offset));
}
