import {
  type Entry,
  type Message,
  type MsgApp,
  type MsgAppResp,
  type MsgHeartbeat,
  type MsgHeartbeatResp,
  NotImplemented,
  RaftLog,
  type ReplicationHalf,
  type SavedLog,
} from 'course/kit';

/**
 * Returns the highest index that a majority of the voters has reached. `match` holds each voter's index.
 *
 * Upstream: etcd raft, quorum/majority.go (CommittedIndex).
 * https://github.com/etcd-io/etcd/blob/v3.4.23/raft/quorum/majority.go
 */
export function committedIndex(
  voters: readonly number[],
  match: ReadonlyMap<number, number>,
): number {
  // TODO step 1, The majority index (rule 1).
  throw new NotImplemented('step 1: committedIndex');
}

/** What a leader tracks for each of the other voters. */
interface Progress {
  /** The voter is known to have the leader's entries up to this index. */
  match: number;
  /** The index of the first entry in the next MsgApp to this voter. */
  next: number;
}

/**
 * A Raft node's log. A follower accepts what the leader sends, and the leader sends entries, counts replicas and
 * commits. The other half of the node, the election, decides who leads.
 *
 * Upstream: the Raft paper, sections 5.3 and 5.4; etcd raft, raft.go, log.go, tracker/progress.go.
 * https://github.com/etcd-io/etcd/blob/v3.4.23/raft/raft.go
 * https://github.com/etcd-io/etcd/blob/v3.4.23/raft/log.go
 * https://github.com/etcd-io/etcd/blob/v3.4.23/raft/tracker/progress.go
 */
export class Replication implements ReplicationHalf {
  readonly #id: number;
  readonly #voters: readonly number[];
  /** Provided: this node's entries, and how many of them are committed. */
  readonly #log: RaftLog;
  /** The term in which this node is the leader, or last was. */
  #term = 0;
  /** All the other voters while this node is the leader, and empty otherwise. */
  readonly #peers = new Map<number, Progress>();

  /** `saved` is the log that the node had before a restart. */
  constructor(id: number, voters: readonly number[], saved?: SavedLog) {
    this.#id = id;
    this.#voters = voters;
    this.#log = new RaftLog(saved);
  }

  /** Handles a message from the current term. Returns the messages to send, or [] for none. */
  step(message: Message): Message[] {
    switch (message.type) {
      case 'MsgApp':
        return [this.#take(message)];
      case 'MsgHeartbeat':
        return [this.#hear(message)];
      case 'MsgAppResp':
        return message.reject ? this.#refused(message) : this.#accepted(message);
      case 'MsgHeartbeatResp':
        return this.#catchUp(message.from);
      default:
        return [];
    }
  }

  /** Handles entries from the leader. Returns the response. */
  #take(message: MsgApp): MsgAppResp {
    // TODO step 2, Following (rules 2 to 4).
    // TODO step 3, What a follower commits (rule 5).
    throw new NotImplemented('step 2: take');
  }

  /** Provided: the response that rejects a MsgApp. Its hint names the last entry that might match the leader's. */
  #refuse({ from, to, term, index, logTerm }: MsgApp): MsgAppResp {
    const rejectHint = this.#log.lastUpTo(index, logTerm);
    const hint = { rejectHint, logTerm: this.#log.termAt(rejectHint)! };
    return { type: 'MsgAppResp', from: to, to: from, term, index, reject: true, ...hint };
  }

  /** Provided: the response that accepts a MsgApp. `index` is the last entry that the message covers. */
  #accept({ from, to, term }: MsgApp, index: number): MsgAppResp {
    const hint = { rejectHint: 0, logTerm: 0 };
    return { type: 'MsgAppResp', from: to, to: from, term, index, reject: false, ...hint };
  }

  /** Handles a heartbeat from the leader. Returns the response. */
  #hear({ from, to, term, commit }: MsgHeartbeat): MsgHeartbeatResp {
    // TODO step 3, What a follower commits (rule 6).
    throw new NotImplemented('step 3: hear');
  }

  /** Called when this node wins the election for `term`. Returns a MsgApp for every other voter. */
  becomeLeader(term: number): Message[] {
    // TODO step 4, Leading (rule 7).
    throw new NotImplemented('step 4: becomeLeader');
  }

  /** Handles a client's write of `data`. Only called on the leader. Returns a MsgApp for every other voter. */
  propose(data: string): Message[] {
    // TODO step 4, Leading (rule 8).
    // TODO step 6, Committing (rule 14): the log has grown.
    throw new NotImplemented('step 4: propose');
  }

  /** Builds the MsgApp that carries everything a voter is missing. */
  #appendTo(peer: number): MsgApp {
    // TODO step 4, Leading (rule 9).
    throw new NotImplemented('step 4: appendTo');
  }

  /** Called on the leader when a voter has accepted entries. */
  #accepted({ from, index }: MsgAppResp): Message[] {
    // TODO step 5, Bringing peers up to date (rules 10 and 11).
    // TODO step 6, Committing (rules 14 and 15): a `match` has grown.
    throw new NotImplemented('step 5: accepted');
  }

  /** Called on the leader when a voter rejects a MsgApp because the preceding entry doesn't match. */
  #refused({ from, index, rejectHint, logTerm }: MsgAppResp): Message[] {
    // TODO step 5, Bringing peers up to date (rule 12).
    throw new NotImplemented('step 5: refused');
  }

  /** Sends a voter the entries it's missing, if any. */
  #catchUp(peer: number): Message[] {
    // TODO step 5, Bringing peers up to date (rule 11).
    throw new NotImplemented('step 5: catchUp');
  }

  /** Advances the leader's commit index as far as possible. Returns true if it moved. */
  #countCommit(): boolean {
    // TODO step 6, Committing (rules 13 and 14).
    throw new NotImplemented('step 6: countCommit');
  }

  /** Provided: called when another node is the leader, or soon will be. */
  becomeFollower(_term: number, _leader: number): void {
    this.#peers.clear();
  }

  /** Provided: the commit index for a heartbeat to `peer`, whose entries are only known to match up to `match`. */
  commitFor(peer: number): number {
    return Math.min(this.#log.commit, this.#peers.get(peer)?.match ?? 0);
  }

  /** Provided: the committed entries that haven't been returned yet. The store applies them. */
  takeCommitted(): Entry[] {
    return this.#log.takeCommitted();
  }

  /** Provided: the whole log, starting at index 1. */
  get entries(): readonly Entry[] {
    return this.#log.entriesFrom(1);
  }

  /** Provided: the index of the last committed entry, or 0 for none. */
  get commit(): number {
    return this.#log.commit;
  }

  /** Provided: the index of the last entry, or 0 for an empty log. */
  get lastIndex(): number {
    return this.#log.lastIndex;
  }

  /** Provided: the term of the last entry, or 0 for an empty log. */
  get lastTerm(): number {
    return this.#log.termAt(this.#log.lastIndex)!;
  }
}
