// fast-check generators for histories: random sequences of calls on the lessor (etcd's lease
// manager) and the store, for comparing the learner's code with a model. A call is
// `[method, ...args]`, such as `['grant', id, ttlSeconds, nowMs]` or
// `['promote', nowMs, extendMs]`. Repeating a value in a list of choices makes it more likely.
import type { DeleteRangeOptions, PutOptions } from 'course/kit';
import * as fc from 'fast-check';
import type { Change, LessorCall, StoreCall } from './calls.ts';

export const keys = ['a', 'ab', 'c', 'é'];
const key = fc.constantFrom(...keys);

/**
 * Lease ids can have 63 bits. The last id here collides with the first if it's truncated to 32
 * bits.
 */
export const ids = [1, 2, 2 ** 32 + 1] as const;
const longId = ids[2];
const id = fc.constantFrom(...ids);

/**
 * Builds a call from the current time and the lessor's role, which determine the calls that are
 * valid.
 */
type CallFactory = (now: number, isLeader: boolean) => LessorCall;

/**
 * Calls that don't depend on the time. Lease 4 is never granted, and the one with the long id often
 * isn't.
 */
const untimedCall: fc.Arbitrary<LessorCall> = fc.oneof(
  {
    weight: 4,
    arbitrary: fc
      .record({
        key: fc.constantFrom('a', 'a', 'ab', 'é'),
        id: fc.constantFrom(1, 1, 2, longId, 4),
      })
      .map(({ key, id }): LessorCall => ['attach', key, id]),
  },
  id.map((id): LessorCall => ['revoke', id]),
  id.map((id): LessorCall => ['has', id]),
  key.map((key): LessorCall => ['detach', key]),
  key.map((key): LessorCall => ['leaseOf', key]),
  fc.constant<LessorCall>(['leases']),
);

/** In milliseconds, a month overflows a signed 32-bit integer. */
const monthSeconds = 30 * 24 * 3600;

const grant = fc
  .record({
    id: fc.constantFrom(0, 1, 1, 2, 2, longId, longId),
    ttl: fc.constantFrom(1, 2, 3, 5, 0, monthSeconds),
  })
  .map(
    ({ id, ttl }): CallFactory =>
      (now) => ['grant', id, ttl, now],
  );

const timedCall = fc.oneof(
  { weight: 3, arbitrary: grant },
  {
    weight: 4,
    arbitrary: id.map(
      (id): CallFactory =>
        (now, isLeader) =>
          isLeader ? ['keepAlive', id, now] : ['has', id],
    ),
  },
  {
    weight: 2,
    arbitrary: id.map(
      (id): CallFactory =>
        (now, isLeader) =>
          isLeader ? ['timeToLive', id, now] : ['leases'],
    ),
  },
  { weight: 3, arbitrary: fc.constant<CallFactory>((now) => ['expired', now]) },
  {
    weight: 3,
    arbitrary: fc.constantFrom(0, 500, 1000).map(
      (extend): CallFactory =>
        (now) => ['promote', now, extend],
    ),
  },
  { weight: 1, arbitrary: fc.constant<CallFactory>(() => ['demote']) },
);

const draft = fc.oneof(
  { weight: 2, arbitrary: timedCall },
  {
    weight: 1,
    arbitrary: untimedCall.map(
      (call): CallFactory =>
        () =>
          call,
    ),
  },
);

/**
 * Returns follow-up reads that expose an incorrect change right away. Only a leader is asked for
 * the remaining TTL.
 */
function getFollowUpReads(call: LessorCall, isLeader: boolean): LessorCall[] {
  if (call[0] === 'attach') return [['leaseOf', call[1]]];
  if (call[0] === 'promote') return ids.map((id) => ['timeToLive', id, call[1]]);
  if (call[0] === 'keepAlive') return [['timeToLive', call[1], call[2]]];
  return call[0] === 'grant' && isLeader ? [['timeToLive', call[1], call[3]]] : [];
}

const step = fc.record({
  draft,
  wait: fc.constantFrom(0, 0, 1, 499, 500, 999, 1000, 2000),
  /** If true, a promotion happens on another machine, whose clock starts at 0. */
  elsewhere: fc.boolean(),
});

/**
 * A random history for a lessor that starts as the leader with two leases. The time steps are
 * chosen to land on lease expiry times.
 */
export const lessorCalls = fc
  .array(step, { minLength: 5, maxLength: 25, size: 'max' })
  .map((steps) => {
    let now = 0;
    let isLeader = true;
    const calls: LessorCall[] = [
      ['promote', 0, 0],
      ['grant', 1, 5, 0],
      ['grant', 2, 3, 0],
    ];
    for (const { draft, wait, elsewhere } of steps) {
      const isOtherMachine = elsewhere && draft(now, isLeader)[0] === 'promote';
      now = isOtherMachine ? 0 : now + wait;
      const call = draft(now, isLeader);
      if (call[0] === 'promote' || call[0] === 'demote') isLeader = call[0] === 'promote';
      calls.push(call, ...getFollowUpReads(call, isLeader));
    }
    return calls;
  });

const putOptions: fc.Arbitrary<PutOptions> = fc.oneof(
  fc.constantFrom(1, 1, 2, 2, longId).map((lease) => ({ lease })),
  fc.constant({}),
  fc.constantFrom<PutOptions>(
    { ignoreLease: true },
    { ignoreLease: true, lease: 0 },
    { ignoreLease: true, lease: 1 },
  ),
);

const change: fc.Arbitrary<Change> = fc.oneof(
  {
    weight: 3,
    arbitrary: fc
      .record({ key, value: fc.constantFrom('x', ''), options: putOptions })
      .map(({ key, value, options }): Change => ['put', key, value, options]),
  },
  {
    weight: 1,
    arbitrary: fc
      .record({
        key,
        options: fc.constantFrom<DeleteRangeOptions>({}, { rangeEnd: 'c' }, { prevKv: true }),
      })
      .map(({ key, options }): Change => ['deleteRange', key, options]),
  },
);

/**
 * A write that changes a key and then puts it again, often with ignoreLease. Checks that a write
 * sees its own changes.
 */
const writtenTwice = fc
  .record({ first: change, options: fc.oneof(putOptions, fc.constant({ ignoreLease: true })) })
  .map(({ first, options }): StoreCall => ['write', [first, ['put', first[1], 'y', options]]]);

/**
 * A random history of puts, deletes, writes and revokes. Two leases are granted up front, and the
 * one with the long id may never be. It ends with a delete, so that no later call can mask its
 * effect on the lessor.
 */
export const storeCalls = fc
  .array(
    fc.oneof(
      { weight: 4, arbitrary: change as fc.Arbitrary<StoreCall> },
      { weight: 1, arbitrary: id.map((id): StoreCall => ['revoke', id]) },
      { weight: 1, arbitrary: id.map((id): StoreCall => ['grant', id, 10, 0]) },
      {
        weight: 3,
        arbitrary: writtenTwice,
      },
    ),
    { minLength: 5, maxLength: 7, size: 'max' },
  )
  .map((calls): StoreCall[] => [
    ['grant', 1, 10, 0],
    ['grant', 2, 10, 0],
    ...calls,
    ['deleteRange', 'a', { rangeEnd: 'z' }],
  ]);
