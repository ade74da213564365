import { BlankTrace, type Clock, Cluster, EtcdError, type Random } from 'course/kit';
import { forceElection } from './force-election.ts';
import { Member } from './member.ts';
import type { EtcdParts } from './parts.ts';
import { CommitLog } from './saved/commit-log.ts';
import { parseSavedState, type SavedLines } from './saved/saved-state.ts';
import type { Proposal } from './state-machine.ts';
import { getLogFullness, truncateLogs } from './truncate-logs.ts';
import { EtcdUnavailableError } from './unavailable-error.ts';
import type { Write } from './write.ts';

const voters = [1, 2, 3];
/** Longer than any election takes, even with repeated split votes. */
const maxWaitTicks = 2000;
/**
 * How many elections a leadership transfer tries. Another member may win, for example if this one
 * is missing entries.
 */
const maxElectionAttempts = 5;
/**
 * Enough ticks for all members to apply an entry that one of them has. Only then can the log be
 * truncated.
 */
const ticksToCatchUp = 5;

/**
 * The three etcd members, which agree on every write through Raft. They run in this process on a
 * simulated network, and only make progress in `tick`. A request is synchronous: it ticks until
 * there is a leader, proposes its write, and ticks until that's applied.
 */
export class Members {
  readonly #cluster: Cluster<Member>;
  readonly #log: CommitLog | undefined;
  #running: readonly Member[] | undefined;
  #lastRequestId = 0;

  constructor(parts: EtcdParts, clock: Clock, random: Random, lines?: SavedLines) {
    let saved = lines && parseSavedState(lines);
    const log = saved && new CommitLog(saved.index);
    const proposals = new Map<string, Proposal>();
    const startMember = (id: number, previous?: Member) =>
      new Member({ parts, clock, voters, log, proposals }, id, previous, saved);
    this.#cluster = new Cluster(voters, random, startMember, new BlankTrace());
    this.#log = log;
    // A member that restarts later uses its own state.
    saved = undefined;
  }

  get running(): readonly Member[] {
    this.#running ??= this.#cluster.running.map((id) => this.#cluster.node(id));
    return this.#running;
  }

  /**
   * Returns the writes committed since the last call, as lines. Always empty if no saved state was
   * passed to the constructor.
   */
  takeLog(): readonly string[] {
    return this.#log?.take() ?? [];
  }

  /**
   * The member that has applied the most entries. It has every acknowledged write, even without a
   * quorum.
   */
  get mostAdvanced(): Member {
    const all = this.#cluster.ids.map((id) => this.#cluster.node(id));
    return all.reduce((a, b) => (b.state.applied > a.state.applied ? b : a));
  }

  /** The ids of the stopped members. */
  get stopped(): readonly number[] {
    return this.#cluster.stopped;
  }

  stop(id: number): void {
    this.#cluster.stop(id);
    this.#running = undefined;
  }

  start(id: number): void {
    this.#cluster.start(id);
    this.#running = undefined;
  }

  /** Advances by one 100 ms tick: delivers messages, runs timers and applies committed entries. */
  tick(): void {
    this.#cluster.tick();
    for (const member of this.running) member.apply();
    const leader = this.currentLeader;
    if (leader) truncateLogs(this.#cluster, leader);
  }

  /** The current leader, or undefined during an election or without a quorum. */
  get currentLeader(): Member | undefined {
    return this.hasQuorum ? this.running.find(({ isReady }) => isReady) : undefined;
  }

  /** Ticks until there is a leader. Throws EtcdUnavailableError. */
  awaitLeader(): Member {
    return this.#tickUntil(() => this.currentLeader, 'a leader to be elected');
  }

  /**
   * Transfers leadership. Returns the resulting leader's id, which differs if `id` isn't running.
   */
  moveLeader(id: number): number {
    for (let election = 0; election < maxElectionAttempts; election++) {
      const leader = this.awaitLeader();
      const member = this.running.find((each) => each.id === id);
      if (!member || member === leader) return leader.id;
      forceElection(this.#cluster, member);
      this.tick();
    }
    return this.awaitLeader().id;
  }

  /**
   * Proposes a write to the leader and waits for the result. Throws EtcdError if it's rejected, or
   * EtcdUnavailableError.
   */
  write<T>(write: Write): T {
    const leader = this.awaitLeader();
    const request = { id: ++this.#lastRequestId, write };
    this.#cluster.took([leader.propose(request)]);
    const result = this.#tickUntil(
      () => leader.getResult(request.id),
      `request ${request.id} to be committed`,
    );
    // Under continuous writes some member always lags, so let them catch up for a truncation.
    for (let tick = 0; tick < ticksToCatchUp && getLogFullness(leader) > 2; tick++) this.tick();
    // Throw a new error so that the stack points to the client. The member behaved correctly.
    if ('error' in result) throw new EtcdError(result.error.code);
    return result.value as T;
  }

  /** Shrinks a member's database file, after letting it apply any recent compaction. */
  defragment(id: number): void {
    for (let tick = 0; tick < ticksToCatchUp; tick++) this.tick();
    this.#cluster.node(id).state.size?.defragment();
  }

  get hasQuorum(): boolean {
    return this.running.length > voters.length / 2;
  }

  /** Ticks until `poll` returns a value. */
  #tickUntil<T>(poll: () => T | undefined, description: string): T {
    if (!this.hasQuorum)
      throw new EtcdUnavailableError(
        `only ${this.running.length} of ${voters.length} etcd members are running`,
      );
    for (let tick = 0; tick < maxWaitTicks; tick++) {
      const value = poll();
      if (value !== undefined) return value;
      this.tick();
    }
    throw new EtcdUnavailableError(
      `etcd timed out after ${maxWaitTicks} ticks waiting for ${description}`,
    );
  }
}
