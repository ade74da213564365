import {
  type Clock,
  type Entry,
  EtcdError,
  EtcdServer,
  type Leases,
  type MultiVersionStore,
  type PutResponse,
} from 'course/kit';
import type { EtcdParts } from './parts.ts';
import type { DatabaseSize } from './regions/database-size.ts';
import { RegionStore } from './regions/region-store.ts';
import type { CommitLog } from './saved/commit-log.ts';
import type { SavedState } from './saved/saved-state.ts';
import { defaultQuotaBytes } from './space-quota.ts';
import { WatchedHistory } from './watched-history.ts';
import type { FullPutOptions, Write } from './write.ts';

/** The payload of a Raft log entry. `id` identifies the client's request. */
export interface Proposal {
  readonly id: number;
  readonly write: Write;
}

/** A request's return value, or the error that etcd rejected it with. */
export type ApplyResult = { readonly id: number } & Outcome;

type Outcome = { readonly value: unknown } | { readonly error: EtcdError };

/**
 * One etcd member's store and leases, assembled from the etcd exercises' modules (`parts`). Only
 * Raft log entries change them, so they're identical on all members. They count as persisted, so a
 * member keeps them across a restart. If the cluster is saved to disk, the store is a RegionStore,
 * which shards the keys and tracks their size.
 */
export class StateMachine {
  readonly store: MultiVersionStore;
  readonly leases: Leases;
  /** The client-facing API of the same store. */
  readonly server: EtcdServer;
  /** Only tracked if the cluster is saved to disk. */
  readonly size: DatabaseSize | undefined;
  readonly #clock: Clock;
  readonly #log: CommitLog | undefined;
  /** The number of entries applied. */
  applied = 0;
  /** The term of the last applied entry. */
  appliedTerm = 0;

  /** Starts from `saved` and records applied writes in `log`. */
  constructor(parts: EtcdParts, clock: Clock, log?: CommitLog, saved?: SavedState) {
    const { Lessor, LeasedStore } = parts['etcd/lease'];
    const newStore = () => new parts['etcd/mvcc-store'].MvccStore();
    const mvcc = saved ? new RegionStore(newStore, saved) : newStore();
    this.size = mvcc instanceof RegionStore ? mvcc.size : undefined;
    this.leases = new Lessor(mvcc);
    const store = new LeasedStore(mvcc, this.leases);
    const watches = new parts['etcd/watch'].WatchHub(new WatchedHistory(store));
    this.server = new EtcdServer({ store, watches, txn: parts['etcd/txn-cas-cad'].txn });
    this.store = store;
    this.#clock = clock;
    this.#log = log;
    if (saved) this.#restore(saved);
  }

  /** Applies the next log entry. Returns undefined for a leader's first entry, which is empty. */
  apply({ term, data }: Entry, proposals: Map<string, Proposal>): ApplyResult | undefined {
    this.applied += 1;
    this.appliedTerm = term;
    if (data === '') return undefined;
    if (!proposals.has(data)) proposals.set(data, JSON.parse(data));
    const { id, write } = proposals.get(data)!;
    const outcome = this.#tryExecute(write);
    if ('value' in outcome) this.#log?.record({ index: this.applied, term, write });
    return { id, ...outcome };
  }

  /** Restores the snapshot's leases and replays the writes that came after it. */
  #restore({ index, leases, kvs, writes }: SavedState): void {
    const now = this.#clock.now();
    for (const { id, ttl } of leases) this.leases.grant(id, ttl, now);
    for (const { key, lease } of kvs) {
      if (this.leases.has(lease)) this.leases.attach(key, lease);
    }
    for (const write of writes) this.#tryExecute(write);
    this.applied = index;
    // Without this, a restart wouldn't free the space of deleted keys, and a user who doesn't have
    // etcdctl would have no way to recover a full cluster.
    if (this.size!.inUse >= defaultQuotaBytes)
      this.#tryExecute({ call: 'compact', revision: this.store.revision });
    this.size!.defragment();
  }

  /**
   * Executes a write and returns any EtcdError as its outcome. During replay, only a compaction can
   * fail, because the snapshot already includes it.
   */
  #tryExecute(write: Write): Outcome {
    try {
      return { value: this.#execute(write) };
    } catch (error) {
      if (!(error instanceof EtcdError)) throw error;
      return { error };
    }
  }

  #put(key: string, value: string, { ignoreValue, ...options }: FullPutOptions = {}): PutResponse {
    if (!ignoreValue) return this.server.put(key, value, options);
    if (value !== '') throw new EtcdError('ValueProvided');
    const [current] = this.server.range(key).kvs;
    if (!current) throw new EtcdError('KeyNotFound');
    return this.server.put(key, current.value, options);
  }

  #execute(write: Write): unknown {
    const { server, leases } = this;
    switch (write.call) {
      case 'put':
        return this.#put(write.key, write.value, write.options);
      case 'deleteRange':
        return server.deleteRange(write.key, write.options);
      case 'txn':
        return server.txn(write.request);
      case 'compact':
        return server.compact(write.revision);
      case 'grant':
        return leases.grant(write.lease, write.ttl, this.#clock.now());
      case 'revoke':
        return leases.revoke(write.lease);
    }
  }
}
