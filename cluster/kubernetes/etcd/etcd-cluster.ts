import {
  type Clock,
  type CompactionResponse,
  type DeleteRangeOptions,
  type DeleteRangeResponse,
  etcdArguments,
  type KeyValueStore,
  type LeaseGrantResponse,
  type LeaseKeepAliveResponse,
  type LeaseRevokeResponse,
  type Leases,
  type LeaseTimeToLiveResponse,
  type PutResponse,
  type Random,
  type RangeResponse,
  type TxnRequest,
  type TxnResponse,
  type WatchOptions,
  type WatchResponse,
} from 'course/kit';
import { callAsRemote } from '#small-cluster';
import { type FilteredRangeOptions, filterRange } from './filter-range.ts';
import { writeSnapshot } from './member.ts';
import { type MemberStatus, statusOf } from './member-status.ts';
import { Members } from './members.ts';
import type { EtcdParts } from './parts.ts';
import type { SavedLines } from './saved/saved-state.ts';
import { Watchers } from './watchers.ts';
import type { FullPutOptions } from './write.ts';

/**
 * etcd with three members, as its clients see it. The leader answers each request, and a write when a majority has it. While
 * a client waits, Raft's time passes. On a real clock, call `tick` every 100 ms and `expireLeases` in each round. If two
 * members have crashed, every request throws Standstill.
 */
export class EtcdCluster implements KeyValueStore {
  readonly #members: Members;
  readonly #watchers: Watchers;
  readonly #clock: Clock;
  readonly #random: Random;

  /**
   * `saved` is what an earlier etcd has left behind. Only with it, even if it is empty, `takeLog` has something to give. Replace
   * it with a new `snapshot` at once, because the old log can end in a damaged line. Throws DamagedState.
   */
  constructor(parts: EtcdParts, clock: Clock, random: Random, saved?: SavedLines) {
    this.#members = new Members(parts, clock, random, saved);
    this.#watchers = new Watchers(() => this.#members.awaitLeader());
    this.#clock = clock;
    this.#random = random;
  }

  /**
   * The writes that a majority has committed since the last call, one on each line. Have them on disk before any client gets an
   * answer.
   */
  takeLog(): readonly string[] {
    return this.#members.takeLog();
  }

  /** The whole state as lines. The log before it is no longer needed. */
  snapshot(): readonly string[] {
    return writeSnapshot(this.#members.mostAdvanced);
  }

  /** The member that leads, and its term. If no member leads, there is an election first. */
  get leader(): { readonly id: number; readonly term: number } {
    const { id, term } = this.#members.awaitLeader();
    return { id, term };
  }

  /** The store's revision and Raft's term, as far as any member knows them. */
  get head(): { readonly revision: number; readonly term: number } {
    const { term, state } = this.#members.mostAdvanced;
    return { revision: state.store.revision, term };
  }

  /** Whether it has room for more. Whoever lets clients in has to ask, because it takes what comes. */
  get hasRoom(): boolean {
    return this.#members.mostAdvanced.state.hasRoom;
  }

  /** Whether more than half of its members run. */
  get hasQuorum(): boolean {
    return this.#members.hasQuorum;
  }

  /** The ids of the members that run. */
  get running(): readonly number[] {
    return this.#members.running.map(({ id }) => id);
  }

  /** The status of each member that runs. */
  get status(): readonly MemberStatus[] {
    return this.#members.running.map(statusOf);
  }

  /** A member crashes. */
  stop(id: number): void {
    this.#members.stop(id);
  }

  /** Starts members that have crashed, by default all of them. Gives their ids. */
  restart(ids = this.#members.stopped): readonly number[] {
    for (const id of ids) this.#members.start(id);
    return ids;
  }

  /** Lets the member `id` lead. Gives the id of the member that leads then: another one if `id` does not run. */
  moveLeader(id: number): number {
    return this.#members.moveLeader(id);
  }

  /** Lets 100 ms pass for Raft, with heartbeats, and an election if the leader is silent. */
  tick(): void {
    this.#members.tick();
  }

  /** Each write is checked before Raft has it, because no member could apply a malformed entry. */
  put(key: string, value: string, options?: FullPutOptions): PutResponse {
    etcdArguments.put(key, value, options);
    return this.#members.write({ call: 'put', key, value, options });
  }

  range(key: string, options?: FilteredRangeOptions): RangeResponse {
    const { server } = this.#members.awaitLeader().state;
    return callAsRemote(() => filterRange(server, key, options));
  }

  deleteRange(key: string, options?: DeleteRangeOptions): DeleteRangeResponse {
    etcdArguments.deleteRange(key, options);
    return this.#members.write({ call: 'deleteRange', key, options });
  }

  txn(request: TxnRequest): TxnResponse {
    etcdArguments.txn(request);
    return this.#members.write({ call: 'txn', request });
  }

  compact(revision: number): CompactionResponse {
    return this.#members.write({ call: 'compact', revision });
  }

  watch(key: string, options?: WatchOptions): number {
    return this.#watchers.watch(key, options);
  }

  /** Without a quorum, a watch is only silent. */
  drain(watchId: number): readonly WatchResponse[] {
    return this.hasQuorum ? this.#watchers.drain(watchId) : [];
  }

  /** The revision up to which `drain` has given all events of the watcher. */
  reached(watchId: number): number | undefined {
    return this.#watchers.reached(watchId);
  }

  cancel(watchId: number): void {
    this.#watchers.cancel(watchId);
  }

  /** Grants a lease for `ttl` seconds. For id 0, etcd chooses an id. */
  grant(id: number, ttl: number): LeaseGrantResponse {
    return this.#members.write({ call: 'grant', lease: id || this.#freeLease(), ttl });
  }

  revoke(id: number): LeaseRevokeResponse {
    return this.#members.write({ call: 'revoke', lease: id });
  }

  keepAlive(id: number): LeaseKeepAliveResponse {
    return this.#leases.keepAlive(id, this.#clock.now());
  }

  timeToLive(id: number): LeaseTimeToLiveResponse {
    return this.#leases.timeToLive(id, this.#clock.now());
  }

  /** Ids of all leases, the first to run out first. */
  leases(): readonly number[] {
    return this.#leases.leases();
  }

  /** Revokes the leases that have run out, on all members. Does nothing while no member leads. */
  expireLeases(): void {
    const expired = this.#members.presentLeader?.state.leases.expired(this.#clock.now()) ?? [];
    for (const id of expired) this.revoke(id);
  }

  get #leases(): Leases {
    return this.#members.awaitLeader().state.leases;
  }

  /** An id that no lease has, below 2^53, because larger numbers are not exact. */
  #freeLease(): number {
    for (;;) {
      const id = this.#random.intn(2 ** 21) * 2 ** 32 + this.#random.intn(2 ** 32);
      if (id !== 0 && !this.#leases.has(id)) return id;
    }
  }
}
