// The interfaces between etcd's server, store and lessor. Names follow etcd 3.4's rpc.proto and
// lease/lessor.go.
//
// `now` is the caller's clock, in milliseconds. Only the difference between two readings matters,
// and a new leader's clock may be behind the old leader's. All TTLs are in seconds.
import type { WriteTxn } from './etcd.ts';

/** What a lessor needs from a store: a write transaction in which to delete keys (`lease.RangeDeleter`). */
export interface RangeDeleter {
  /** Opens a write transaction, which the caller must end exactly once. */
  write(): Pick<WriteTxn, 'deleteRange' | 'end'>;
}

export interface LeaseGrantResponse {
  readonly id: number;
  /** The granted TTL in seconds: the requested TTL or the minimum, whichever is greater. */
  readonly ttl: number;
}

export interface LeaseKeepAliveResponse {
  readonly id: number;
  /** The remaining time, in seconds. */
  readonly ttl: number;
}

export interface LeaseRevokeResponse {
  /** The store's revision after the request. It increases only if a key was deleted. */
  readonly revision: number;
}

export interface LeaseTimeToLiveResponse {
  readonly id: number;
  /**
   * The remaining seconds, rounded down. It's 0 or less if the lease has expired, and -1 if it
   * doesn't exist.
   */
  readonly ttl: number;
  /** The granted TTL in seconds, or 0 if the lease doesn't exist. */
  readonly grantedTtl: number;
  /** The attached keys, in any order. */
  readonly keys: readonly string[];
}

/** Manages all the leases of an etcd member (`lease.Lessor`). See `EtcdErrorCode` for the errors. */
export interface Leases {
  /** Grants a lease. Throws LeaseNotFound (for ID 0), LeaseTTLTooLarge or LeaseExist. */
  grant(id: number, ttl: number, now: number): LeaseGrantResponse;
  /**
   * Renews a lease. Called on the leader. Throws LeaseNotFound, even for an expired lease that
   * hasn't been revoked yet.
   */
  keepAlive(id: number, now: number): LeaseKeepAliveResponse;
  /** Revokes a lease and deletes all its keys in a single revision. Throws LeaseNotFound. */
  revoke(id: number): LeaseRevokeResponse;
  /** Returns a lease's remaining time. Called on the leader, and never rejects a request. */
  timeToLive(id: number, now: number): LeaseTimeToLiveResponse;
  /** Returns the IDs of all leases, soonest to expire first. */
  leases(): readonly number[];
  /**
   * Reports whether a lease exists. Returns false for ID 0 and for leases that were revoked or
   * never granted.
   */
  has(id: number): boolean;
  /** Attaches `key` to the lease, detaching it from any other. Throws LeaseNotFound. */
  attach(key: string, id: number): void;
  /** Detaches `key` from its lease. */
  detach(key: string): void;
  /** Returns the ID of the lease that `key` is attached to, or 0 if there is none. */
  leaseOf(key: string): number;
  /** Returns the leases that have expired by `now` and are waiting to be revoked. Changes nothing. */
  expired(now: number): readonly number[];
  /**
   * Called when this member becomes the leader. Resets every lease to its full TTL plus `extend`
   * milliseconds.
   */
  promote(now: number, extend?: number): void;
  /** Called when this member stops being the leader. Leases no longer expire on it. */
  demote(): void;
}
