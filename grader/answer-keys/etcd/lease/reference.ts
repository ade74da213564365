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

/** The longest TTL that a client can ask for, in seconds. */
const maxTtl = 9_000_000_000;

/** What the lessor remembers of a lease. */
interface Lease {
  /** The time to live that was granted, in seconds. */
  readonly ttl: number;
  /** The time at which the lease runs out, in milliseconds. */
  expiry: number;
}

/**
 * Owns the leases of one etcd server. It has no clock, so each caller gives it the time: `now`, in milliseconds.
 *
 * Upstream: etcd 3.4, lease/lessor.go.
 */
export class Lessor implements Leases {
  // Given, up to `#find`.

  readonly #store: RangeDeleter;
  /** The shortest TTL that a lease can have, in seconds. */
  readonly #minTtl: number;
  /** Whether this server is the leader. The others are followers. */
  #primary = false;
  /** All leases, by their ids. */
  readonly #leases = new Map<number, Lease>();
  /** Each key that has a lease, with the id of this lease. */
  readonly #leaseOf = new Map<string, number>();

  constructor(store: RangeDeleter, minTtl = 2) {
    this.#store = store;
    this.#minTtl = minTtl;
  }

  /** Whether the lease exists. A lease that has run out exists until `revoke`. */
  has(id: number): boolean {
    return this.#leases.has(id);
  }

  /** The ids of all leases. On the leader, the lease that runs out first comes first. Otherwise, the smaller id does. */
  leases(): number[] {
    const endOf = ({ expiry }: Lease) => (this.#primary ? expiry : 0);
    const inOrder = [...this.#leases].sort(([a, x], [b, y]) => endOf(x) - endOf(y) || a - b);
    return inOrder.map(([id]) => id);
  }

  /** The id of the key's lease; 0 if it has none. */
  leaseOf(key: string): number {
    return this.#leaseOf.get(key) ?? 0;
  }

  /** Takes the key off its lease, if it has one. */
  detach(key: string): void {
    this.#leaseOf.delete(key);
  }

  /** This server is now the leader. Each lease gets its full TTL again, and `extend` milliseconds more. */
  promote(now: number, extend = 0): void {
    this.#primary = true;
    for (const lease of this.#leases.values()) this.#renew(lease, now + extend);
  }

  /** This server is no longer the leader. */
  demote(): void {
    this.#primary = false;
  }

  /** The keys of a lease, in any order. */
  #keysOf(id: number): string[] {
    return [...this.#leaseOf.keys()].filter((key) => this.#leaseOf.get(key) === id);
  }

  /** The lease with this id. Throws EtcdError `LeaseNotFound` if there is none. */
  #find(id: number): Lease {
    const lease = this.#leases.get(id);
    if (!lease) throw new EtcdError('LeaseNotFound');
    return lease;
  }

  /** Makes a lease that runs out `ttl` seconds after `now`. Gives its id, and the TTL that was granted. */
  grant(id: number, ttl: number, now: number): LeaseGrantResponse {
    if (id === 0) throw new EtcdError('LeaseNotFound');
    if (ttl > maxTtl) throw new EtcdError('LeaseTTLTooLarge');
    if (this.has(id)) throw new EtcdError('LeaseExist');
    const granted = Math.max(ttl, this.#minTtl);
    this.#leases.set(id, { ttl: granted, expiry: now + granted * 1000 });
    return { id, ttl: granted };
  }

  /** What a client can learn of a lease: the seconds left as `ttl`, those granted, and its keys. */
  timeToLive(id: number, now: number): LeaseTimeToLiveResponse {
    const lease = this.#leases.get(id);
    if (!lease) return { id, ttl: -1, grantedTtl: 0, keys: [] };
    const ttl = Math.floor((lease.expiry - now) / 1000);
    return { id, ttl, grantedTtl: lease.ttl, keys: this.#keysOf(id) };
  }

  /** Puts the key on the lease. */
  attach(key: string, id: number): void {
    this.#find(id);
    this.#leaseOf.set(key, id);
  }

  /** Ends the lease and deletes its keys. Gives the revision of the store after that. */
  revoke(id: number): LeaseRevokeResponse {
    this.#find(id);
    const txn = this.#store.write();
    // Each server deletes in the same order, so that all have the same history.
    for (const key of this.#keysOf(id).sort(compareBytes)) {
      txn.deleteRange(key);
      this.detach(key);
    }
    this.#leases.delete(id);
    return { revision: txn.end() };
  }

  /** The ids of the leases that have run out. The server then sends a `revoke` for each to all servers. */
  expired(now: number): number[] {
    if (!this.#primary) return [];
    return this.leases().filter((id) => now >= this.#find(id).expiry);
  }

  /** Gives the lease its full TTL again. `promote` calls this, too. */
  #renew(lease: Lease, now: number): void {
    lease.expiry = now + lease.ttl * 1000;
  }

  /** A client says that it is alive. Gives the id of its lease, and the seconds left from `now` on. */
  keepAlive(id: number, now: number): LeaseKeepAliveResponse {
    const lease = this.#find(id);
    if (now >= lease.expiry) throw new EtcdError('LeaseNotFound');
    this.#renew(lease, now);
    return { id, ttl: lease.ttl };
  }
}

/**
 * A store whose puts can name a lease. It tells the lessor which key is on which lease.
 *
 * Upstream: etcd 3.4, etcdserver/apply.go (`Put`), mvcc/kvstore_txn.go (`put`, `delete`).
 */
export class LeasedStore implements MultiVersionStore {
  // Given, up to `compact`. Each put calls your #putOn, and each deletion calls your #deleteOn.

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

  /** Opens a write of several changes. */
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

  /** Puts the key into `on`, which is the store or an open write, and on its lease. */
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

  /** Deletes keys in `on`, which is the store or an open write, and takes them off their leases. */
  #deleteOn(on: KeyOperations, key: string, options: DeleteRangeOptions): DeleteRangeResponse {
    const { prevKvs = [], ...response } = on.deleteRange(key, { ...options, prevKv: true });
    for (const gone of prevKvs) this.#leases.detach(gone.key);
    return options.prevKv ? { ...response, prevKvs } : response;
  }
}
