import { fromKey, type PutOptions, type Random, type RequestOp, seededRandom } from 'course/kit';
import type { LeasedStore, Lessor } from './reference.ts';

/** A call that both the reference solution and etcd's API support. */
export type Call =
  | RequestOp
  | { readonly op: 'write'; readonly operations: readonly RequestOp[] }
  | { readonly op: 'grant'; readonly id: number; readonly ttl: number }
  | { readonly op: 'revoke' | 'keepAlive' | 'timeToLive'; readonly id: number }
  | { readonly op: 'leases' }
  | { readonly op: 'changes'; readonly fromRevision: number };

const keys = ['B', 'a', 'a/', 'a0', 'b', 'z', 'é', 'Ａ', '😀'];
/** `unknownId` is never granted. */
const ids = [1, 2, 3, 4, 5, 6];
const unknownId = 99;
const maxTtlSeconds = 9_000_000_000;

/**
 * Yields `count` random calls. The caller must apply each to `lessor` and `store` before taking the
 * next, because the operations allowed in a transaction depend on the current state.
 *
 * Not covered:
 * - Expiry. All TTLs are hours long, and leases whose order could be ambiguous expire at least ten
 *   minutes apart.
 * - Id 0, for which the etcd server picks an id.
 * - TTLs below the minimum, which would expire during the run. A separate test covers one.
 * - Transactions that name a missing lease, use ignoreLease on a missing key, or change a key
 *   twice. etcd checks for these before it runs any part of the transaction.
 */
export function* randomCalls(
  seed: number,
  count: number,
  lessor: Lessor,
  store: LeasedStore,
): Generator<Call> {
  const random = new RandomPicker(seededRandom(seed));
  for (let i = 0; i < count; i++) {
    const previousRevision = store.revision;
    const call = randomCall(random, lessor, store);
    yield call;
    if (call.op === 'revoke' && store.revision > previousRevision)
      yield { op: 'changes', fromRevision: store.revision };
  }
}

function randomCall(random: RandomPicker, lessor: Lessor, store: LeasedStore): Call {
  const roll = random.below(100);
  const id = random.pick([...ids, unknownId]);
  if (roll < 45) return randomPut(random, random.pick(keys), [0, ...ids, unknownId]);
  if (roll < 55) return randomDeleteRange(random, random.pick(keys));
  if (roll < 60) return { op: 'range', key: 'B', rangeEnd: fromKey };
  if (roll < 67) return { op: 'write', operations: randomOperations(random, lessor, store) };
  if (roll < 76) return { op: 'grant', id: random.pick(ids), ttl: randomTtl(random) };
  if (roll < 82) return { op: 'revoke', id };
  if (roll < 88) return { op: 'keepAlive', id };
  if (roll < 96) return { op: 'timeToLive', id };
  if (roll < 98) return { op: 'leases' };
  return { op: 'put', key: '', value: 'x', lease: id };
}

/** Returns a unique TTL of at least an hour, or occasionally one second more than the maximum. */
function randomTtl(random: RandomPicker): number {
  if (random.oneIn(15)) return maxTtlSeconds + 1;
  return 3600 + 600 * random.nextUnique();
}

function randomPut(random: RandomPicker, key: string, leases: readonly number[]): RequestOp {
  return {
    op: 'put',
    key,
    value: random.pick(['', 'x', 'y']),
    ...randomPutOptions(random, leases),
  };
}

function randomPutOptions(random: RandomPicker, leases: readonly number[]): PutOptions {
  const prevKv = random.oneIn(4);
  if (!random.oneIn(5)) return { lease: random.pick(leases), prevKv };
  return { ignoreLease: true, lease: random.oneIn(6) ? random.pick(leases) : 0, prevKv };
}

function randomDeleteRange(random: RandomPicker, key: string): RequestOp {
  const end = random.oneIn(4) ? { rangeEnd: random.pick([...keys, fromKey]) } : {};
  return { op: 'deleteRange', key, ...end, prevKv: random.oneIn(2) };
}

function randomOperations(random: RandomPicker, lessor: Lessor, store: LeasedStore): RequestOp[] {
  const unusedKeys = new Set(keys);
  const granted = [0, ...ids.filter((id) => lessor.has(id))];
  return Array.from({ length: random.below(6) }, (): RequestOp => {
    const key = random.pick(keys);
    if (!unusedKeys.delete(key)) return { op: 'range', key };
    if (random.oneIn(4)) return { op: 'deleteRange', key, prevKv: random.oneIn(2) };
    if (random.oneIn(3) && store.range(key).count > 0)
      return { op: 'put', key, value: 'z', ignoreLease: true };
    return { op: 'put', key, value: 'z', lease: random.pick(granted) };
  });
}

class RandomPicker {
  private uniqueCount = 0;
  constructor(private readonly source: Random) {}

  below(limit: number): number {
    return this.source.intn(limit);
  }

  /** Returns true with a probability of 1 in `times`. */
  oneIn(times: number): boolean {
    return this.below(times) === 0;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T;
  }

  /**
   * Returns a different number each time, in scrambled order. They don't repeat because 7,919 and
   * 100,003 are coprime.
   */
  nextUnique(): number {
    return (++this.uniqueCount * 7919) % 100_003;
  }
}
