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
    if (id === 0) throw new EtcdError('LeaseNotFound');
    if (ttl > maxTtl) throw new EtcdError('LeaseTTLTooLarge');
    if (this.has(id)) throw new EtcdError('LeaseExist');
    const granted = Math.max(ttl, this.#minTtl);
    this.#leases.set(id, { ttl: granted, expiry: now + granted * 1000 });
    return { id, ttl: granted };
  }

  /** Returns a lease's remaining seconds as `ttl`, along with its granted TTL and its keys. */
  timeToLive(id: number, now: number): LeaseTimeToLiveResponse {
    const lease = this.#leases.get(id);
    if (!lease) return { id, ttl: -1, grantedTtl: 0, keys: [] };
    const ttl = Math.floor((lease.expiry - now) / 1000);
    return { id, ttl, grantedTtl: lease.ttl, keys: this.#keysOf(id) };
  }

  /** Attaches the key to the lease. */
  attach(key: string, id: number): void {
    this.#find(id);
    this.#leaseOf.set(key, id);
  }

  /** Ends the lease and deletes its keys. Returns the store's resulting revision. */
  revoke(id: number): LeaseRevokeResponse {
    this.#find(id);
    const txn = this.#store.write();
    // Every server deletes in the same order, so their histories stay identical.
    for (const key of this.#keysOf(id).sort(compareBytes)) {
      txn.deleteRange(key);
      this.detach(key);
    }
    this.#leases.delete(id);
    return { revision: txn.end() };
  }

  /** Returns the ids of the expired leases. The server then sends all servers a `revoke` for each one. */
  expired(now: number): number[] {
    if (!this.#primary) return [];
    return this.leases().filter((id) => now >= this.#find(id).expiry);
  }

  /** Resets the lease to its full TTL. `promote` calls this too. */
  #renew(lease: Lease, now: number): void {
    lease.expiry = now + lease.ttl * 1000;
  }

  /** Handles a client's keep-alive. Returns the lease's id and the seconds remaining from `now`. */
  keepAlive(id: number, now: number): LeaseKeepAliveResponse {
    const lease = this.#find(id);
    if (now >= lease.expiry) throw new EtcdError('LeaseNotFound');
    this.#renew(lease, now);
    return { id, ttl: lease.ttl };
  }
}

/**
 * A store whose puts can specify a lease. It tells the lessor which key is attached to which lease.
 *
 * Upstream: etcd 3.4, etcdserver/apply.go (`Put`), mvcc/kvstore_txn.go (`put`, `delete`).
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
    let { lease = 0, ignoreLease, prevKv } = options;
    if (key === '') throw new EtcdError('EmptyKey');
    if (ignoreLease) {
      if (lease) throw new EtcdError('LeaseProvided');
      const [present] = on.range(key).kvs;
      if (!present) throw new EtcdError('KeyNotFound');
      lease = present.lease;
    }
    if (lease && !this.#leases.has(lease)) throw new EtcdError('LeaseNotFound');
    const response = on.put(key, value, { lease, prevKv });
    if (lease) this.#leases.attach(key, lease);
    else this.#leases.detach(key);
    return response;
  }

  /** Deletes keys from `on` (the store or an open write) and detaches them from their leases. */
  #deleteOn(on: KeyOperations, key: string, options: DeleteRangeOptions): DeleteRangeResponse {
    const { prevKvs = [], ...response } = on.deleteRange(key, { ...options, prevKv: true });
    for (const gone of prevKvs) this.#leases.detach(gone.key);
    return options.prevKv ? { ...response, prevKvs } : response;
  }
}
