// The interfaces between etcd's server, store and lessor. Names follow etcd 3.4's rpc.proto and lease/lessor.go.
//
// `now` is the caller's clock, in milliseconds. Only the difference between two readings matters, and a new leader's clock
// may be behind the old leader's. All TTLs are in seconds.
import type { WriteTxn } from './etcd.ts';

/** What a lessor needs from a store in order to delete keys (`lease.RangeDeleter`). */
export interface RangeDeleter {
  /** The caller must end the write exactly once. */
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
  /** The remaining seconds, rounded down. It's 0 or less if the lease has expired, and -1 if it doesn't exist. */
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
  /** Renews a lease, on the leader. Throws LeaseNotFound, even for an expired lease that isn't revoked yet. */
  keepAlive(id: number, now: number): LeaseKeepAliveResponse;
  /** Revokes a lease and deletes all its keys in a single revision. Throws LeaseNotFound. */
  revoke(id: number): LeaseRevokeResponse;
  /** Called on the leader. Never throws. */
  timeToLive(id: number, now: number): LeaseTimeToLiveResponse;
  /** Returns the IDs of all leases, soonest to expire first. */
  leases(): readonly number[];
  /** Returns false for 0 and for a lease that was revoked or never granted. */
  has(id: number): boolean;
  /** Attaches `key` to the lease, detaching it from any other. Throws LeaseNotFound. */
  attach(key: string, id: number): void;
  /** Detaches `key` from its lease. */
  detach(key: string): void;
  /** Returns the ID of the key's lease, or 0 for none. */
  leaseOf(key: string): number;
  /** Returns the leases that have expired by `now` but aren't revoked. Changes nothing. */
  expired(now: number): readonly number[];
  /** Called when this member becomes the leader. Resets every lease to its full TTL plus `extend` milliseconds. */
  promote(now: number, extend?: number): void;
  /** Called on losing leadership. Leases no longer expire here. */
  demote(): void;
}
