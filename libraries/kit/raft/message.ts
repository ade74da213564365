// Raft messages, named as in etcd's raft.proto. Node IDs are positive integers, and 0 means no node.

/** A log entry. Indexes start at 1. The first entry that a new leader appends has empty data (''). */
export interface Entry {
  readonly index: number;
  readonly term: number;
  readonly data: string;
}

interface Envelope {
  readonly from: number;
  readonly to: number;
  /** The sender's term. */
  readonly term: number;
}

/** RequestVote. `index` and `logTerm` describe the candidate's last entry (both 0 for an empty log). */
export interface MsgVote extends Envelope {
  readonly type: 'MsgVote';
  readonly index: number;
  readonly logTerm: number;
}

/** The response to MsgVote. */
export interface MsgVoteResp extends Envelope {
  readonly type: 'MsgVoteResp';
  readonly reject: boolean;
}

/** AppendEntries. `index` and `logTerm` describe the entry before `entries`, which may be empty. `commit` is the leader's. */
export interface MsgApp extends Envelope {
  readonly type: 'MsgApp';
  readonly index: number;
  readonly logTerm: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
}

/**
 * The response to MsgApp. On success, `index` is the last entry covered. On rejection, it's the request's index, and
 * `rejectHint` and `logTerm` identify the last entry that may match (both 0 for none). The leader backs up to it, or
 * further if its own term there is higher.
 */
export interface MsgAppResp extends Envelope {
  readonly type: 'MsgAppResp';
  readonly index: number;
  readonly reject: boolean;
  readonly rejectHint: number;
  readonly logTerm: number;
}

/** A leader's heartbeat. `commit` never exceeds what the receiver is known to have. */
export interface MsgHeartbeat extends Envelope {
  readonly type: 'MsgHeartbeat';
  readonly commit: number;
}

/** The response to MsgHeartbeat. */
export interface MsgHeartbeatResp extends Envelope {
  readonly type: 'MsgHeartbeatResp';
}

/** A message between nodes. Any message may be lost, duplicated, delayed or reordered. */
export type Message = MsgVote | MsgVoteResp | MsgApp | MsgAppResp | MsgHeartbeat | MsgHeartbeatResp;
