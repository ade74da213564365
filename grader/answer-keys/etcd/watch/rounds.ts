// fast-check generators for random activity on the watch hub, which holds etcd's watchers. Draining
// a watcher collects its pending events. One that skips a drain falls behind, and a compaction may
// then cancel it.
import { compareBytes, fromKey, type WatchOptions } from 'course/kit';
import * as fc from 'fast-check';

/** A change to one key, or the deletion of a range. */
export type Change =
  | { readonly put: string; readonly value: string }
  | { readonly delete: string; readonly rangeEnd?: string };

/**
 * A watch to open. Its start revision is relative, because it depends on the store's state at that
 * point.
 */
export interface WatchSpec {
  readonly key: string;
  readonly options: Omit<WatchOptions, 'startRevision'>;
  readonly start?: { readonly from: 'revision' | 'compactRevision'; readonly step: number };
}

/**
 * One round of a random history, in this order: optionally compact, open some watchers, write,
 * optionally cancel a watcher, then drain the watchers that aren't asleep.
 */
export interface Round {
  /** How many revisions before the current one to compact at. */
  readonly compact?: number;
  readonly watches: readonly WatchSpec[];
  /** The changes in each write share a revision. */
  readonly writes: readonly (readonly Change[])[];
  /** The index of the watcher to cancel, modulo the number of watchers. */
  readonly cancel?: number;
  /**
   * A bitmask of the watchers that don't drain in this round. The bits wrap around if there are
   * many watchers.
   */
  readonly asleep: number;
}

/**
 * There are few keys so that watchers and writes overlap, and some are non-ASCII so that byte order
 * matters.
 */
const keys = ['B', 'a', 'a/', 'Ａ', '😀'];
const key = fc.constantFrom(...keys);
const put = fc.record({ put: key, value: fc.constantFrom('', 'x', 'y') });
const deletion = fc.record({ delete: key });
const rangeDeletion = fc.record({ delete: key, rangeEnd: fc.constant(fromKey) });

/**
 * Keys are unique within a write, because the events for a key that's both deleted and put in one
 * write are unspecified.
 */
const distinctKeyChanges = fc.uniqueArray(fc.oneof(put, put, deletion), {
  minLength: 1,
  maxLength: 4,
  selector: (change) => ('put' in change ? change.put : change.delete),
});
const write = fc.oneof(
  { weight: 5, arbitrary: distinctKeyChanges },
  { weight: 1, arbitrary: rangeDeletion.map((change): Change[] => [change]) },
);

/** Mixes wide ranges that get many events with single keys that stay quiet for several rounds. */
const rangeEnd = fc.oneof(
  { weight: 3, arbitrary: fc.constant(fromKey) },
  { weight: 1, arbitrary: key },
  { weight: 2, arbitrary: fc.constant(undefined) },
);
const filters = fc.oneof(
  { weight: 3, arbitrary: fc.constant(undefined) },
  { weight: 2, arbitrary: fc.subarray(['noput', 'nodelete'] as const) },
);
const prevKv = fc.constantFrom(undefined, false, true, true);
const options = fc.record({ rangeEnd, filters, prevKv }).map(withoutUndefined);

/**
 * Starts in the past, around the compacted revision, or far enough ahead that some drains come
 * first.
 */
const start = fc.oneof(
  fc.record({ from: fc.constant('revision'), step: fc.integer({ min: -3, max: 1 }) }),
  fc.record({ from: fc.constant('revision'), step: fc.integer({ min: 3, max: 6 }) }),
  fc.record({ from: fc.constant('compactRevision'), step: fc.integer({ min: -2, max: 2 }) }),
);
const watch = fc
  .record({ key, options, start }, { requiredKeys: ['key', 'options'] })
  .map((spec) => ({ ...spec, options: dropEmptyRange(spec.key, spec.options) }));

const writes = fc.array(write, { minLength: 1, maxLength: 3, size: 'max' });
const asleep = fc.constantFrom(0, 0, 0, 1, 2, 4, 6);

/** The first round never compacts. */
const firstRound = fc.record({
  watches: fc.array(watch, { minLength: 2, maxLength: 3, size: 'max' }),
  writes,
  asleep,
});
/**
 * A watcher that drained in the previous round must survive a compaction, whatever it received
 * then.
 */
const laterRound = fc.record(
  {
    compact: fc.constantFrom(undefined, 0, 1, 2),
    watches: fc.array(watch, { maxLength: 1 }),
    writes,
    cancel: fc.nat({ max: 5 }),
    asleep,
  },
  { requiredKeys: ['watches', 'writes', 'asleep'] },
);

/**
 * A few random rounds of activity on a hub. Most watchers start in the first round, so that their
 * bugs have time to show.
 */
export const anyRounds: fc.Arbitrary<Round[]> = fc
  .tuple(firstRound, fc.array(laterRound, { minLength: 2, maxLength: 3, size: 'max' }))
  .map(([head, tail]) => [head, ...tail]);

/**
 * Drops a rangeEnd that isn't after the key, because the behavior for an empty range is
 * unspecified.
 */
function dropEmptyRange(key: string, options: WatchSpec['options']): WatchSpec['options'] {
  const { rangeEnd, ...rest } = options;
  const isEmpty =
    rangeEnd !== undefined && rangeEnd !== fromKey && compareBytes(rangeEnd, key) <= 0;
  return isEmpty ? rest : options;
}

/** Removes undefined options entirely. */
function withoutUndefined(options: object): WatchSpec['options'] {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
}
