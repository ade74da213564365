import {
  type Clock,
  type ClusterNode,
  type ElectionHalf,
  type Entry,
  fromKey,
  type LogEnd,
  type Message,
  RaftNode,
  type ReplicationHalf,
  type SavedLog,
} from 'course/kit';
import type { EtcdParts } from './parts.ts';
import type { CommitLog } from './saved/commit-log.ts';
import type { SavedState } from './saved/saved-state.ts';
import { serializeSnapshot } from './saved/snapshot.ts';
import { type ApplyResult, type Proposal, StateMachine } from './state-machine.ts';

/** etcd's defaults: an election after 10 ticks of 100 ms, and a heartbeat on every tick. */
const timing = { electionTick: 10, heartbeatTick: 1 } as const;
const electionTimeoutMs = 1000;

/** The configuration that all members of one etcd share. */
export interface MemberConfig {
  readonly parts: EtcdParts;
  readonly clock: Clock;
  readonly voters: readonly number[];
  /** Records the writes that the members apply. */
  readonly log?: CommitLog | undefined;
  /**
   * The parsed entries of the current Raft log, by their text. All members apply the same entries,
   * and parsing each one only once lets them share its values in memory.
   */
  readonly proposals: Map<string, Proposal>;
}

/**
 * One etcd member: a Raft node, built from the leader election and log replication exercises, plus
 * the state machine that applies committed entries. To bound the log's size, all members
 * periodically replace it with an empty one. Log indexes then start over, while `state.applied`
 * keeps counting.
 */
export class Member implements ClusterNode {
  readonly id: number;
  readonly state: StateMachine;
  readonly #config: MemberConfig;
  readonly #election: ElectionHalf;
  #log: ReplicationHalf;
  #raft: RaftNode;
  /** The number of entries that were truncated from the log. */
  #truncatedCount: number;
  #appliedCharacters = 0;
  #isLeader = false;
  #results: readonly ApplyResult[] = [];

  /**
   * On a restart, `previous` is the member's stopped instance, whose log and state count as
   * persisted. A new member starts from `saved`.
   */
  constructor(config: MemberConfig, id: number, previous?: Member, saved?: SavedState) {
    const { parts, clock, voters, log } = config;
    this.id = id;
    this.#config = config;
    this.state = previous?.state ?? new StateMachine(parts, clock, log, saved);
    this.state.leases.demote();
    this.#truncatedCount = previous ? previous.#truncatedCount : this.state.applied;
    this.#log = this.#newLog(previous?.savedLog);
    const hardState = previous ? previous.#raft.hardState : saved && { term: saved.term, vote: 0 };
    this.#election = new parts['etcd/raft-leader-election'].Election({
      id,
      voters,
      seed: id,
      ...timing,
      log: new CurrentLogEnd(() => this.#log),
      ...(hardState && { hardState }),
    });
    this.#raft = new RaftNode(this.#election, this.#log);
  }

  /**
   * Whether it's the leader and has applied an entry from its own term, which guarantees that it
   * has every acknowledged write.
   */
  get isReady(): boolean {
    return this.#raft.role === 'leader' && this.state.appliedTerm === this.#raft.term;
  }

  get term(): number {
    return this.#raft.term;
  }

  /** The leader according to this member, or 0 if there is none. */
  get leader(): number {
    return this.#raft.leader;
  }

  /** The index of the last applied entry, relative to the last truncation. */
  get appliedIndex(): number {
    return this.state.applied - this.#truncatedCount;
  }

  /** The total length of the entries applied since the last truncation. */
  get appliedCharacters(): number {
    return this.#appliedCharacters;
  }

  /** The index of the last entry in its log. */
  get lastIndex(): number {
    return this.#log.lastIndex;
  }

  get savedLog(): SavedLog {
    const { entries, commit } = this.#log;
    return { entries, commit, applied: this.appliedIndex };
  }

  tick(): Message[] {
    return this.#raft.tick();
  }

  step(message: Message): Message[] {
    return this.#raft.step(message);
  }

  propose(request: Proposal): Message[] {
    return this.#raft.propose(JSON.stringify(request));
  }

  /** Applies the entries committed since the last call. */
  apply(): void {
    const { proposals } = this.#config;
    const entries = this.#raft.takeCommitted();
    this.#results = entries.flatMap((entry) => this.state.apply(entry, proposals) ?? []);
    for (const { data } of entries) this.#appliedCharacters += data.length;
    this.#syncLessorRole();
  }

  /** Returns a request's result if the last call to `apply` applied it. */
  getResult(requestId: number): ApplyResult | undefined {
    return this.#results.find(({ id }) => id === requestId);
  }

  /**
   * Applies the rest of the leader's log, `entries`, and starts an empty log. All members must do
   * this at the same time.
   */
  truncateLog(entries: readonly Entry[]): void {
    const { proposals } = this.#config;
    for (const entry of entries.slice(this.appliedIndex)) this.state.apply(entry, proposals);
    proposals.clear();
    this.#truncatedCount = this.state.applied;
    this.#appliedCharacters = 0;
    this.#log = this.#newLog();
    this.#raft = new RaftNode(this.#election, this.#log);
  }

  /** Passes the current role and leader on to a new log. */
  syncLogRole(): Message[] {
    const { role, term, leader } = this.#election;
    if (role === 'leader') return this.#log.becomeLeader(term);
    this.#log.becomeFollower(term, leader);
    return [];
  }

  #newLog(saved?: SavedLog): ReplicationHalf {
    const { parts, voters } = this.#config;
    return new parts['etcd/raft-log-replication'].Replication(this.id, voters, saved);
  }

  /** Promotes or demotes the lessor, because leases only expire on the leader. */
  #syncLessorRole(): void {
    const { leases } = this.state;
    const isLeader = this.isReady;
    if (isLeader && !this.#isLeader) leases.promote(this.#config.clock.now(), electionTimeoutMs);
    if (!isLeader && this.#isLeader) leases.demote();
    this.#isLeader = isLeader;
  }
}

/** Exposes the end of a member's current log, which truncation may replace at any time. */
class CurrentLogEnd implements LogEnd {
  readonly #log: () => LogEnd;

  constructor(log: () => LogEnd) {
    this.#log = log;
  }

  get lastIndex(): number {
    return this.#log().lastIndex;
  }

  get lastTerm(): number {
    return this.#log().lastTerm;
  }
}

/** Serializes a member's state as the lines of a snapshot. */
export function createSnapshot({ term, state }: Member): string[] {
  const { applied: index, store } = state;
  const leases = state.leases.leases().map((id) => {
    // The remaining time isn't saved, because a restored lease gets its full TTL.
    return { id, ttl: state.leases.timeToLive(id, 0).grantedTtl };
  });
  const { kvs } = store.range(fromKey, { rangeEnd: fromKey });
  return serializeSnapshot({ term, index, revision: store.revision, leases, kvs });
}
