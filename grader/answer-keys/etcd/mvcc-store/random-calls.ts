import { fromKey, type RangeOptions, type RequestOp, type SortTarget } from 'course/kit';
import type { MvccStore } from './reference.ts';

/** A call that both the store and etcd's API support. */
export type Call =
  | RequestOp
  | { readonly op: 'write'; readonly operations: readonly RequestOp[] }
  | Compaction
  | Changes;

export interface Compaction {
  readonly op: 'compact';
  readonly revision: number;
}

export interface Changes {
  readonly op: 'changes';
  readonly fromRevision: number;
}

/**
 * Go's sort is stable for up to 12 elements, so with 12 keys both etcd and the store break ties by
 * key.
 */
export const keys = ['\0', 'B', 'a', 'a/', 'a/b', 'a0', 'aa', 'b', 'z', 'é', 'Ａ', '😀'];
export const values = ['', 'x', 'y', 'a longer value', 'Ａ', '😀'];
/** Lease ids that the caller must grant in etcd first. The store accepts them without a grant. */
export const leases = [7, 8];
const targets: SortTarget[] = ['key', 'version', 'create', 'mod', 'value'];

/**
 * Yields `count` random calls. The caller must apply each to `store` before taking the next,
 * because revisions are chosen near the store's own.
 *
 * Not covered, because the store deliberately differs from etcd or etcd has a quirk:
 * - Leases that were never granted, which the store doesn't check.
 * - `compact(0)`, which etcd allows once.
 * - A sort target without an order, where etcd applies the limit before sorting.
 * - A write that changes a key several times, or reads its own new revision by number. etcd's
 *   transactions reject both, but its mvcc package doesn't.
 * - `changes` from the compacted revision itself, where etcd 3.4.23 may lose a deletion.
 * - An empty rangeEnd, which on the wire means "from this key on".
 */
export function* randomCalls(seed: number, count: number, store: MvccStore): Generator<Call> {
  const random = new Random(seed);
  const randomStartRevision = () => random.between(store.compactRevision + 1, store.revision + 1);
  for (let i = 0; i < count; i++) {
    const roll = random.below(200);
    if (roll < 1) yield { op: 'changes', fromRevision: randomStartRevision() };
    else if (roll < 2) yield* randomCompaction(random, store);
    else if (roll < 4) yield randomEmptyKeyRequest(random);
    else if (roll < 80) yield randomPut(random);
    else if (roll < 160) yield randomRange(random, randomRevision(random, store));
    else if (roll < 185) yield randomDeleteRange(random);
    else yield { op: 'write', operations: randomOperations(random, store) };
  }
  yield { op: 'changes', fromRevision: store.compactRevision + 1 };
}

/**
 * Reads the changes that are about to be discarded, then compacts, sometimes at an invalid
 * revision.
 */
export function* randomCompaction(
  random: Random,
  store: MvccStore,
): Generator<Compaction | Changes> {
  yield { op: 'changes', fromRevision: store.compactRevision + 1 };
  const last = random.oneIn(3) ? store.compactRevision + 1 : store.revision + 2;
  const revision = random.between(store.compactRevision - 1, last);
  yield { op: 'compact', revision: Math.max(1, revision) };
}

function randomEmptyKeyRequest(random: Random): RequestOp {
  return random.pick<RequestOp>([
    { op: 'put', key: '', value: 'x' },
    { op: 'range', key: '', rangeEnd: fromKey, revision: 1 },
    { op: 'deleteRange', key: '', rangeEnd: fromKey },
  ]);
}

export function randomPut(random: Random): RequestOp {
  const lease = random.oneIn(4) ? random.pick(leases) : 0;
  return {
    op: 'put',
    key: random.pick(keys),
    value: random.pick(values),
    lease,
    prevKv: random.oneIn(3),
  };
}

export function randomDeleteRange(random: Random): RequestOp {
  return {
    op: 'deleteRange',
    key: random.pick(keys),
    ...randomRangeEnd(random),
    prevKv: random.oneIn(2),
  };
}

export function randomRange(random: Random, past: RangeOptions): RequestOp {
  return {
    op: 'range',
    key: random.pick(keys),
    ...randomRangeEnd(random),
    ...past,
    limit: random.below(5),
    keysOnly: random.oneIn(4),
    countOnly: random.oneIn(6),
    ...(random.oneIn(2) && {
      sort: { target: random.pick(targets), order: random.pick(['ascend', 'descend'] as const) },
    }),
  };
}

function randomRangeEnd(random: Random): { rangeEnd?: string } {
  if (random.oneIn(3)) return {};
  return { rangeEnd: random.oneIn(3) ? fromKey : random.pick(keys.slice(1)) };
}

/**
 * Selects the current revision, or a random one from just below the compacted revision to just
 * above the current one.
 */
function randomRevision(random: Random, store: MvccStore): RangeOptions {
  if (random.oneIn(2)) return {};
  return { revision: Math.max(0, random.between(store.compactRevision - 1, store.revision + 1)) };
}

/**
 * Returns operations that are valid in one transaction: reads use uncompacted revisions, and no key
 * changes twice.
 */
function randomOperations(random: Random, store: MvccStore): RequestOp[] {
  const unusedKeys = new Set(keys);
  const past = { revision: random.between(Math.max(1, store.compactRevision), store.revision) };
  return Array.from({ length: random.between(0, 5) }, () => {
    const key = random.pick(keys);
    if (!unusedKeys.delete(key)) return randomRange(random, random.oneIn(2) ? past : {});
    if (random.oneIn(3)) return { op: 'deleteRange', key, prevKv: random.oneIn(2) };
    return { ...randomPut(random), key } as RequestOp;
  });
}

/**
 * A seeded random number generator (mulberry32), so that every machine generates the same calls.
 */
export class Random {
  constructor(private state: number) {}

  below(limit: number): number {
    this.state = (this.state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.state ^ (this.state >>> 15), 1 | this.state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return Math.floor((((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32) * limit);
  }

  between(first: number, last: number): number {
    return first + this.below(last - first + 1);
  }

  /** Returns true with a probability of 1 in `times`. */
  oneIn(times: number): boolean {
    return this.below(times) === 0;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T;
  }
}
