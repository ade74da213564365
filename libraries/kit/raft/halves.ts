import type { Entry, Message } from './message.ts';

export type RaftRole = 'follower' | 'candidate' | 'leader';

/** A log's last entry, which is all that an election needs. Both fields are 0 for an empty log. See the Raft paper, section 5.4.1. */
export interface LogEnd {
  readonly lastIndex: number;
  readonly lastTerm: number;
}

/** The configuration for a node's elections. Upstream: etcd raft/raft.go, `Config`. */
export interface ElectionConfig {
  /** This node's ID. */
  readonly id: number;
  /** All node IDs, including this one. */
  readonly voters: readonly number[];
  /** T, where each election timeout is a random number of ticks in [T, 2T). */
  readonly electionTick: number;
  /** The number of ticks between a leader's heartbeats. */
  readonly heartbeatTick: number;
  /** The seed for `seededRandom`, this node's only randomness. */
  readonly seed: number;
  /** This node's log. It grows over time, so read it when you need it. */
  readonly log: LogEnd;
  /** The state on disk when the node last stopped. Absent for a new node. */
  readonly hardState?: { readonly term: number; readonly vote: number };
}

/**
 * The half of a node that elects a leader, using terms, votes and timers. It sees every message first.
 * See the Raft paper, sections 5.2 and 5.4.1.
 */
export interface ElectionHalf {
  readonly role: RaftRole;
  readonly term: number;
  /** The known leader of this term, or 0 for none. */
  readonly leader: number;
  /** This node's vote in this term, or 0 for none. `term` and `vote` must survive a restart. */
  readonly vote: number;
  /** Advances time. A leader's heartbeats start as soon as it wins and carry `commit: 0`, which RaftNode fills in. */
  tick(): Message[];
  /**
   * Handles higher terms, votes and any sign of a leader, but not the log. Responds to vote requests, and rejects a MsgApp
   * or MsgHeartbeat from an older term with a MsgAppResp in its own term.
   */
  step(message: Message): Message[];
}

/** The log state that is restored after a restart. All of it was on disk before any message referred to it. */
export interface SavedLog {
  readonly entries: readonly Entry[];
  readonly commit: number;
  /** The last applied index, or 0 for none. */
  readonly applied: number;
}

/**
 * The half of a node that replicates the log. RaftNode tells it the role and term, and passes it only the current term's
 * MsgApp, MsgHeartbeat and their responses.
 * See the Raft paper, sections 5.3 and 5.4.2.
 */
export interface ReplicationHalf extends LogEnd {
  /** The last committed index, or 0 for none. */
  readonly commit: number;
  /** Called on winning an election. Appends an empty entry and sends it to all peers. */
  becomeLeader(term: number): Message[];
  /** Called when another node leads or will lead (0 if unknown). */
  becomeFollower(term: number, leader: number): void;
  /** Appends an entry and sends it to all peers. RaftNode calls this only on the leader. */
  propose(data: string): Message[];
  step(message: Message): Message[];
  /** Returns the commit index for a peer's heartbeat, capped at what it's known to have. */
  commitFor(peer: number): number;
  /** Returns the entries committed since the last call, in order, each once in a node's lifetime. */
  takeCommitted(): Entry[];
  /** The entire log, starting at index 1. Both it and `commit` must survive a restart. */
  readonly entries: readonly Entry[];
}
