import type { Entry, Message } from './message.ts';

export type RaftRole = 'follower' | 'candidate' | 'leader';

/**
 * The position of a log's last entry, which is all that an election needs. Both fields are 0 for an
 * empty log.
 * See the Raft paper, section 5.4.1.
 */
export interface LogEnd {
  readonly lastIndex: number;
  readonly lastTerm: number;
}

/**
 * The configuration for a node's elections.
 * Upstream: etcd raft/raft.go, `Config`.
 */
export interface ElectionConfig {
  /** This node's ID. */
  readonly id: number;
  /** The IDs of all nodes in the cluster, including this one. */
  readonly voters: readonly number[];
  /** T, where each election timeout is a random number of ticks in [T, 2T). */
  readonly electionTick: number;
  /** The number of ticks between a leader's heartbeats. */
  readonly heartbeatTick: number;
  /** The seed for `seededRandom`, which is this node's only source of randomness. */
  readonly seed: number;
  /** This node's log. It grows over time, so read it when you need it. */
  readonly log: LogEnd;
  /** The state on disk when the node last stopped. Absent for a new node. */
  readonly hardState?: { readonly term: number; readonly vote: number };
}

/**
 * The half of a node that handles leader election: terms, votes and timers. It sees every message
 * before the other half does.
 * See the Raft paper, sections 5.2 and 5.4.1.
 */
export interface ElectionHalf {
  readonly role: RaftRole;
  readonly term: number;
  /** The known leader of this term, or 0 if there is none. */
  readonly leader: number;
  /**
   * The node that this one voted for in this term, or 0 if it hasn't voted. `term` and `vote` must
   * survive a restart.
   */
  readonly vote: number;
  /**
   * Advances time by one tick. A leader's heartbeats, which start as soon as it wins, are sent with
   * `commit: 0`. RaftNode fills in the real value.
   */
  tick(): Message[];
  /**
   * Processes any message, handling higher terms, votes and any sign of a leader. Responds to vote
   * requests, and rejects a MsgApp or MsgHeartbeat from an older term with a MsgAppResp that
   * carries its own term. It leaves the log to the other half.
   */
  step(message: Message): Message[];
}

/** The log state that is restored after a restart. All of it was on disk before any message referred to it. */
export interface SavedLog {
  readonly entries: readonly Entry[];
  readonly commit: number;
  /** The index of the last applied entry, or 0 if there is none. */
  readonly applied: number;
}

/**
 * The half of a node that replicates the log. RaftNode notifies it of role and term changes, and
 * passes it only messages from the current term: MsgApp, MsgHeartbeat and their responses.
 * See the Raft paper, sections 5.3 and 5.4.2.
 */
export interface ReplicationHalf extends LogEnd {
  /** The index of the last committed entry, or 0 if there is none. */
  readonly commit: number;
  /** Called when this node wins an election. Appends an empty entry and sends it to all peers. */
  becomeLeader(term: number): Message[];
  /** Called when another node is or will be the leader. `leader` is 0 if unknown. */
  becomeFollower(term: number, leader: number): void;
  /** Appends an entry and sends it to all peers. RaftNode calls this only on the leader. */
  propose(data: string): Message[];
  step(message: Message): Message[];
  /**
   * Returns the commit index to send a peer in a heartbeat, which never exceeds what the peer is
   * known to have.
   */
  commitFor(peer: number): number;
  /**
   * Returns the entries committed since the last call, in order. Each is returned once in a node's
   * lifetime.
   */
  takeCommitted(): Entry[];
  /** The entire log, starting at index 1. Both it and `commit` must survive a restart. */
  readonly entries: readonly Entry[];
}
