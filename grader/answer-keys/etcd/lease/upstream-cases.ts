import type { LessorCall } from './calls.ts';

/** A call's expected return value or error code. */
export type Expected = { readonly returns: unknown } | { readonly errorCode: string };

/**
 * An upstream test as a list of calls and their expected results. Where upstream sleeps, `now`
 * advances instead.
 */
export interface UpstreamCase {
  /** The name of the test in etcd v3.4.23, lease/lessor_test.go. */
  readonly origin: string;
  readonly minTtl: number;
  readonly calls: readonly (readonly [LessorCall, Expected])[];
  /** The keys that a revoke deletes, in order. */
  readonly deleted?: readonly string[];
}

const returnsUndefined: Expected = { returns: undefined };

/**
 * Not covered: checkpoints, persistence, spreading out the expiry of more than 1,000 leases, and
 * concurrent callers.
 */
export const upstreamCases: UpstreamCase[] = [
  {
    origin: 'TestLessorGrant',
    minTtl: 5,
    calls: [
      [['promote', 0, 0], returnsUndefined],
      [['grant', 1, 1, 0], { returns: { id: 1, ttl: 5 } }],
      [['has', 1], { returns: true }],
      [['timeToLive', 1, 0], { returns: { id: 1, ttl: 5, grantedTtl: 5, keys: [] } }],
      [['grant', 1, 1, 0], { errorCode: 'LeaseExist' }],
      [['grant', 2, 1, 1], { returns: { id: 2, ttl: 5 } }],
      [['leases'], { returns: [1, 2] }],
    ],
  },
  {
    origin: 'TestLessorRevoke, on a lessor that was never promoted',
    minTtl: 5,
    calls: [
      [['grant', 1, 100, 0], { returns: { id: 1, ttl: 100 } }],
      [['attach', 'foo', 1], returnsUndefined],
      [['attach', 'bar', 1], returnsUndefined],
      [['revoke', 1], { returns: { revision: 2 } }],
      [['has', 1], { returns: false }],
    ],
    deleted: ['bar', 'foo'],
  },
  {
    origin: 'TestLessorRenew',
    minTtl: 5,
    calls: [
      [['promote', 0, 0], returnsUndefined],
      [['grant', 1, 10, 0], { returns: { id: 1, ttl: 10 } }],
      [['keepAlive', 1, 4000], { returns: { id: 1, ttl: 10 } }],
      [['timeToLive', 1, 5000], { returns: { id: 1, ttl: 9, grantedTtl: 10, keys: [] } }],
    ],
  },
  {
    origin: 'TestLessorDetach',
    minTtl: 5,
    calls: [
      [['grant', 1, 100, 0], { returns: { id: 1, ttl: 100 } }],
      [['attach', 'foo', 1], returnsUndefined],
      [['attach', 'bar', 1], returnsUndefined],
      [['detach', 'foo'], returnsUndefined],
      [['leaseOf', 'foo'], { returns: 0 }],
      [['leaseOf', 'bar'], { returns: 1 }],
    ],
  },
  {
    origin:
      'TestLessorExpire: what was granted after the promotion is not extended, and cannot be renewed late',
    minTtl: 1,
    calls: [
      [['promote', 0, 1000], returnsUndefined],
      [['grant', 1, 1, 0], { returns: { id: 1, ttl: 1 } }],
      [['expired', 999], { returns: [] }],
      [['expired', 1000], { returns: [1] }],
      [['keepAlive', 1, 1050], { errorCode: 'LeaseNotFound' }],
      [['revoke', 1], { returns: { revision: 1 } }],
      [['keepAlive', 1, 1050], { errorCode: 'LeaseNotFound' }],
    ],
  },
  {
    origin: 'TestLessorExpireAndDemote: what waited to be revoked no longer does',
    minTtl: 1,
    calls: [
      [['promote', 0, 1000], returnsUndefined],
      [['grant', 1, 1, 0], { returns: { id: 1, ttl: 1 } }],
      [['expired', 1000], { returns: [1] }],
      [['demote'], returnsUndefined],
      [['expired', 1050], { returns: [] }],
    ],
  },
  {
    origin: 'TestLessorMaxTTL',
    minTtl: 5,
    calls: [[['grant', 1, 9_000_000_001, 0], { errorCode: 'LeaseTTLTooLarge' }]],
  },
];
