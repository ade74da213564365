import {
  type ClusterNode,
  type Entry,
  type HardState,
  type Message,
  RaftNode,
  type RaftRole,
  type ReplicationHalf,
  type SavedLog,
} from 'course/kit';
import { Election } from '#reference/etcd/raft-leader-election';
import type { LogCall, LogOwner } from './log-calls.ts';

/** A node's identity and initial state. */
export interface NodeStart {
  readonly id: number;
  readonly voters: readonly number[];
  /** `electionTick` and `seed` configure the node's election. */
  readonly electionTick: number;
  readonly seed: number;
  readonly hardState?: HardState;
  readonly saved: SavedLog;
}

/**
 * A Raft node that combines the reference solution's election with the learner's log. The log lives
 * in a sandbox where each round trip is slow, so the node talks to a `DeferredLog` that only queues
 * the calls and serves reads from the last snapshot. Once per tick, the simulation collects them
 * with `takeTurn`, runs all nodes' calls in one batch, and passes the results to
 * `getOutgoingMessages`.
 */
export class BatchedNode implements ClusterNode, LogOwner {
  readonly raft: RaftNode;
  log: ReplicationHalf | undefined;
  readonly #deferredLog: DeferredLog;
  #electionMessages: Message[] = [];

  constructor(readonly start: NodeStart) {
    const { id, voters, electionTick, seed, hardState, saved } = start;
    this.#deferredLog = new DeferredLog(saved);
    const timing = { electionTick, heartbeatTick: 2 };
    const config = { id, voters, seed, ...timing, log: this.#deferredLog };
    const election = new Election(hardState ? { ...config, hardState } : config);
    this.raft = new RaftNode(election, this.#deferredLog);
  }

  /** The last observed state of the log. */
  get snapshot(): SavedLog {
    return this.#deferredLog.snapshot;
  }

  set snapshot(snapshot: SavedLog) {
    this.#deferredLog.snapshot = snapshot;
  }

  /** The state that this node would restart from. */
  get restartState(): NodeStart {
    const { hardState } = this.raft;
    return { ...this.start, seed: this.start.seed + 1, hardState, saved: this.snapshot };
  }

  /** Returns no messages, because they aren't known until the deferred log calls have been made. */
  tick(): Message[] {
    this.#electionMessages.push(...this.raft.tick());
    return [];
  }

  step(message: Message): Message[] {
    this.#electionMessages.push(...this.raft.step(message));
    return [];
  }

  propose(data: string): void {
    this.#electionMessages.push(...this.raft.propose(data));
  }

  /** Returns and clears everything that has accumulated since the last turn. */
  takeTurn(): Turn {
    const electionMessages = this.#electionMessages;
    this.#electionMessages = [];
    const { role, term } = this.raft;
    return { node: this, role, term, electionMessages, calls: this.#deferredLog.takeCalls() };
  }
}

/** One node's output for one tick: its election's messages and the deferred calls on its log. */
export interface Turn {
  readonly node: BatchedNode;
  readonly role: RaftRole;
  readonly term: number;
  readonly electionMessages: readonly Message[];
  readonly calls: readonly LogCall[];
}

/** Returns the messages to send for a turn, given the results of its log calls. */
export function getOutgoingMessages(
  { electionMessages, calls }: Turn,
  results: readonly unknown[],
): Message[] {
  const fromElection = electionMessages.map((message) => withCommit(message, calls, results));
  const fromLog = calls.flatMap(([name], i) =>
    callsReturningMessages.has(name) ? results[i] : [],
  );
  return [...fromElection, ...(fromLog as Message[])];
}

const callsReturningMessages = new Set(['step', 'propose', 'becomeLeader']);

/**
 * Replaces a heartbeat's placeholder commit index with the result of the deferred `commitFor` call.
 */
function withCommit(
  message: Message,
  calls: readonly LogCall[],
  results: readonly unknown[],
): Message {
  if (message.type !== 'MsgHeartbeat') return message;
  const callIndex = calls.findIndex(([name, peer]) => name === 'commitFor' && peer === message.to);
  return { ...message, commit: results[callIndex] as number };
}

/** A proxy for the log that queues every call and returns an empty result. */
class DeferredLog implements ReplicationHalf {
  #calls: LogCall[] = [];

  constructor(public snapshot: SavedLog) {}

  takeCalls(): LogCall[] {
    const calls = this.#calls;
    this.#calls = [];
    return calls;
  }

  get commit(): number {
    return this.snapshot.commit;
  }

  get entries(): readonly Entry[] {
    return this.snapshot.entries;
  }

  get lastIndex(): number {
    return this.snapshot.entries.length;
  }

  get lastTerm(): number {
    return this.snapshot.entries.at(-1)?.term ?? 0;
  }

  becomeLeader(term: number): Message[] {
    return this.#defer(['becomeLeader', term]);
  }

  becomeFollower(term: number, leader: number): void {
    this.#defer(['becomeFollower', term, leader]);
  }

  propose(data: string): Message[] {
    return this.#defer(['propose', data]);
  }

  step(message: Message): Message[] {
    return this.#defer(['step', message]);
  }

  commitFor(peer: number): number {
    this.#defer(['commitFor', peer]);
    return 0;
  }

  takeCommitted(): Entry[] {
    return this.#defer(['takeCommitted']);
  }

  #defer(call: LogCall): never[] {
    this.#calls.push(call);
    return [];
  }
}
