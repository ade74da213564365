import type { Compare, RequestOp, TxnRequest } from 'course/kit';
import {
  type Changes,
  type Compaction,
  keys,
  leases,
  Random,
  randomCompaction,
  randomDeleteRange,
  randomPut,
  randomRange,
  values,
} from '../mvcc-store/random-calls.ts';
import type { MvccStore } from '../mvcc-store/reference.ts';

/** A call that both the reference solution and etcd's API support. */
export type Call = { readonly op: 'txn'; readonly request: TxnRequest } | Compaction | Changes;

/**
 * Yields `count` random calls, nearly all of them transactions. The caller must apply each to
 * `store` before taking the next, because revisions and conditions are chosen near its current
 * state.
 *
 * Not covered, because `course/kit` can't express them:
 * - Nested transactions. etcd evaluates all their conditions before any write, and returns 0 as
 *   their revision.
 * - Conditions on ranges. For an empty range, etcd compares against a zeroed key-value.
 *
 * Not covered, because the store deliberately differs from etcd or etcd has a quirk:
 * - Leases that were never granted.
 * - A sort target without an order.
 * - An empty rangeEnd, which on the wire means "from this key on".
 * - `compact(0)`, and `changes` from the compacted revision itself.
 *
 * One quirk is covered, because the reference solution shares it: etcd doesn't treat an open-ended
 * delete (`fromKey`) alongside puts as a duplicate write.
 */
export function* randomTransactions(
  seed: number,
  count: number,
  store: MvccStore,
): Generator<Call> {
  const random = new Random(seed);
  for (let i = 0; i < count; i++) {
    const roll = random.below(200);
    if (roll < 1) yield { op: 'changes', fromRevision: store.compactRevision + 1 };
    else if (roll < 2) yield* randomCompaction(random, store);
    else yield { op: 'txn', request: randomTransaction(random, store) };
  }
  yield { op: 'changes', fromRevision: store.compactRevision + 1 };
}

function randomTransaction(random: Random, store: MvccStore): TxnRequest {
  const request = {
    compare: randomArray(random, 3, () => randomCondition(random, store)),
    success: randomBranch(random, store),
    failure: randomBranch(random, store),
  };
  return random.oneIn(40) ? corruptRequest(random, request) : request;
}

/**
 * Returns a few operations. The puts usually have distinct keys, but sometimes don't, which makes
 * duplicate writes likely.
 */
function randomBranch(random: Random, store: MvccStore): RequestOp[] {
  const unusedKeys = random.oneIn(5) ? undefined : new Set(keys);
  return randomArray(random, 6, () => randomOperation(random, store)).filter(
    ({ op, key }) => op !== 'put' || !unusedKeys || unusedKeys.delete(key),
  );
}

function randomOperation(random: Random, store: MvccStore): RequestOp {
  const roll = random.below(20);
  if (roll < 8) return randomPut(random);
  if (roll < 11) return randomDeleteRange(random);
  return randomRange(random, random.oneIn(3) ? randomPastRevision(random, store) : {});
}

/** Picks any readable revision, or one at or just beyond either end of the readable range. */
function randomPastRevision(random: Random, store: MvccStore): { revision: number } {
  const { compactRevision: first, revision: last } = store;
  const anywhere = random.between(first, last);
  const revision = random.pick([anywhere, anywhere, anywhere, first - 1, first, last, last + 1]);
  return { revision: Math.max(0, revision) };
}

/**
 * Returns a condition that has a fair chance of holding, because it compares with the key's actual
 * value or a nearby one.
 */
function randomCondition(random: Random, store: MvccStore): Compare {
  const key = random.pick(keys);
  const [kv] = store.range(key).kvs;
  const result = random.pick(['=', '!=', '>', '<'] as const);
  const target = random.pick(['version', 'create', 'mod', 'lease', 'value'] as const);
  if (target === 'value') {
    const than = kv && random.oneIn(2) ? kv.value : random.pick(values);
    return { key, target, result, than };
  }
  const { version = 0, createRevision = 0, modRevision = 0, lease = 0 } = kv ?? {};
  const actual = { version, create: createRevision, mod: modRevision, lease }[target];
  const near = Math.max(0, actual + random.between(-1, 1));
  return { key, target, result, than: target === 'lease' ? random.pick([0, ...leases]) : near };
}

/**
 * May make a request invalid, with a list that's too long or an empty key. The request may already
 * have another problem.
 */
function corruptRequest(random: Random, request: TxnRequest): TxnRequest {
  const list = random.pick(['compare', 'success', 'failure'] as const);
  const key = random.oneIn(2) ? '' : 'a';
  const entry =
    list === 'compare'
      ? ({ key, target: 'mod', result: '=', than: 0 } as const)
      : ({ op: 'range', key } as const);
  const count = random.pick([1, 128, 129]) - request[list].length;
  return {
    ...request,
    [list]: [...request[list], ...Array.from({ length: Math.max(1, count) }, () => entry)],
  };
}

function randomArray<T>(random: Random, maxLength: number, createItem: () => T): T[] {
  return Array.from({ length: random.between(0, maxLength) }, createItem);
}
