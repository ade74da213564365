import {
  type CompactionResponse,
  compareBytes,
  type DeleteRangeOptions,
  type DeleteRangeResponse,
  EtcdError,
  type KeyOperations,
  type KeyValueEvent,
  type LeaseGrantResponse,
  type LeaseKeepAliveResponse,
  type LeaseRevokeResponse,
  type Leases,
  type LeaseTimeToLiveResponse,
  type MultiVersionStore,
  NotImplemented,
  type PutOptions,
  type PutResponse,
  type RangeDeleter,
  type RangeOptions,
  type RangeResponse,
  type WriteTxn,
} from 'course/kit';

/** The longest TTL that a client can request, in seconds. */
const maxTtl = 9_000_000_000;

/** What the lessor stores for each lease. */
interface Lease {
  /** The granted time to live, in seconds. */
  readonly ttl: number;
  /** The time at which the lease expires, in milliseconds. */
  expiry: number;
}

/**
 * Manages the leases of one etcd server. It has no clock, so callers pass the time as `now`, in milliseconds.
 *
 * Upstream: etcd 3.4, lease/lessor.go.
 * https://github.com/etcd-io/etcd/blob/v3.4.23/lease/lessor.go
 */
export class Lessor implements Leases {
  // Provided, down to `#find`.

  readonly #store: RangeDeleter;
  /** The minimum TTL, in seconds. */
  readonly #minTtl: number;
  /** Whether this server is the leader rather than a follower. */
  #primary = false;
  /** All leases, by id. */
  readonly #leases = new Map<number, Lease>();
  /** Maps each attached key to the id of its lease. */
  readonly #leaseOf = new Map<string, number>();

  constructor(store: RangeDeleter, minTtl = 2) {
    this.#store = store;
    this.#minTtl = minTtl;
  }

  /** Whether the lease exists. An expired lease exists until `revoke`. */
  has(id: number): boolean {
    return this.#leases.has(id);
  }

  /** The ids of all leases, sorted by expiry on the leader, and otherwise by id. */
  leases(): number[] {
    const endOf = ({ expiry }: Lease) => (this.#primary ? expiry : 0);
    const inOrder = [...this.#leases].sort(([a, x], [b, y]) => endOf(x) - endOf(y) || a - b);
    return inOrder.map(([id]) => id);
  }

  /** The id of the key's lease, or 0 if it has none. */
  leaseOf(key: string): number {
    return this.#leaseOf.get(key) ?? 0;
  }

  /** Detaches the key from its lease, if it has one. */
  detach(key: string): void {
    this.#leaseOf.delete(key);
  }

  /** Makes this server the leader. Every lease is reset to its full TTL, plus `extend` milliseconds. */
  promote(now: number, extend = 0): void {
    this.#primary = true;
    for (const lease of this.#leases.values()) this.#renew(lease, now + extend);
  }

  /** This server is no longer the leader. */
  demote(): void {
    this.#primary = false;
  }

  /** The keys attached to a lease, in no particular order. */
  #keysOf(id: number): string[] {
    return [...this.#leaseOf.keys()].filter((key) => this.#leaseOf.get(key) === id);
  }

  /** The lease with this id. Throws EtcdError `LeaseNotFound` if there is none. */
  #find(id: number): Lease {
    const lease = this.#leases.get(id);
    if (!lease) throw new EtcdError('LeaseNotFound');
    return lease;
  }

  /** Creates a lease that expires `ttl` seconds after `now`. Returns its id and the granted TTL. */
  grant(id: number, ttl: number, now: number): LeaseGrantResponse {
    // TODO step 1, Granting (rules 1 to 3).
    throw new NotImplemented('step 1: grant');
  }

  /** Returns a lease's remaining seconds as `ttl`, along with its granted TTL and its keys. */
  timeToLive(id: number, now: number): LeaseTimeToLiveResponse {
    // TODO step 1, Granting (rules 4 and 5).
    throw new NotImplemented('step 1: timeToLive');
  }

  /** Attaches the key to the lease. */
  attach(key: string, id: number): void {
    // TODO step 2, Revoking (rule 6).
    throw new NotImplemented('step 2: attach');
  }

  /** Ends the lease and deletes its keys. Returns the store's resulting revision. */
  revoke(id: number): LeaseRevokeResponse {
    // TODO step 2, Revoking (rules 7 to 9).
    throw new NotImplemented('step 2: revoke');
  }

  /** Returns the ids of the expired leases. The server then sends all servers a `revoke` for each one. */
  expired(now: number): number[] {
    // TODO step 3, Expiring (rules 10 and 11).
    throw new NotImplemented('step 3: expired');
  }

  /** Resets the lease to its full TTL. `promote` calls this too. */
  #renew(lease: Lease, now: number): void {
    // TODO step 3, Expiring (rule 12).
    throw new NotImplemented('step 3: #renew');
  }

  /** Handles a client's keep-alive. Returns the lease's id and the seconds remaining from `now`. */
  keepAlive(id: number, now: number): LeaseKeepAliveResponse {
    // TODO step 3, Expiring (rules 12 and 13).
    throw new NotImplemented('step 3: keepAlive');
  }
}

/**
 * A store whose puts can specify a lease. It tells the lessor which key is attached to which lease.
 *
 * Upstream: etcd 3.4, etcdserver/apply.go (`Put`), mvcc/kvstore_txn.go (`put`, `delete`).
 * https://github.com/etcd-io/etcd/blob/v3.4.23/etcdserver/apply.go
 * https://github.com/etcd-io/etcd/blob/v3.4.23/mvcc/kvstore_txn.go
 */
export class LeasedStore implements MultiVersionStore {
  // Provided, down to `compact`. Every put calls your #putOn, and every deletion calls your #deleteOn.

  readonly #store: MultiVersionStore;
  readonly #leases: Leases;

  constructor(store: MultiVersionStore, leases: Leases) {
    this.#store = store;
    this.#leases = leases;
  }

  put(key: string, value: string, options: PutOptions = {}): PutResponse {
    return this.#putOn(this.#store, key, value, options);
  }

  deleteRange(key: string, options: DeleteRangeOptions = {}): DeleteRangeResponse {
    return this.#deleteOn(this.#store, key, options);
  }

  /** Opens a write that groups several changes. */
  write(): WriteTxn {
    const txn = this.#store.write();
    return {
      put: (key, value, options = {}) => this.#putOn(txn, key, value, options),
      deleteRange: (key, options = {}) => this.#deleteOn(txn, key, options),
      range: (key, options) => txn.range(key, options),
      end: () => txn.end(),
    };
  }

  get revision(): number {
    return this.#store.revision;
  }

  get compactRevision(): number {
    return this.#store.compactRevision;
  }

  range(key: string, options?: RangeOptions): RangeResponse {
    return this.#store.range(key, options);
  }

  changes(fromRevision: number): readonly KeyValueEvent[] {
    return this.#store.changes(fromRevision);
  }

  compact(revision: number): CompactionResponse {
    return this.#store.compact(revision);
  }

  /** Puts the key in `on` (the store or an open write) and attaches it to its lease. */
  #putOn(on: KeyOperations, key: string, value: string, options: PutOptions): PutResponse {
    // TODO step 4, Putting with a lease (rules 14 to 16).
    throw new NotImplemented('step 4: #putOn');
  }

  /** Deletes keys from `on` (the store or an open write) and detaches them from their leases. */
  #deleteOn(on: KeyOperations, key: string, options: DeleteRangeOptions): DeleteRangeResponse {
    // TODO step 4, Putting with a lease (rule 17).
    throw new NotImplemented('step 4: #deleteOn');
  }
}
