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
 * The highest index that a majority of the voters has reached. `match` says how far each of them is.
 *
 * Upstream: etcd raft, quorum/majority.go (CommittedIndex).
 * https://github.com/etcd-io/etcd/blob/v3.4.23/raft/quorum/majority.go
 */
export function committedIndex(
  voters: readonly number[],
  match: ReadonlyMap<number, number>,
): number {
  // TODO step 1, A majority (rule 1).
  throw new NotImplemented('step 1: committedIndex');
}

/** What a leader remembers of another voter. */
interface Progress {
  /** This voter surely has the leader's entries up to this index. */
  match: number;
  /** The next MsgApp to this voter begins with the entry at this index. */
  next: number;
}

/**
 * The log of a Raft node: a follower takes over what the leader sends, and the leader sends, counts and commits.
 * The other half of the node, the election, decides who leads.
 *
 * Upstream: the Raft paper, sections 5.3 and 5.4; etcd raft, raft.go, log.go, tracker/progress.go.
 * https://github.com/etcd-io/etcd/blob/v3.4.23/raft/raft.go
 * https://github.com/etcd-io/etcd/blob/v3.4.23/raft/log.go
 * https://github.com/etcd-io/etcd/blob/v3.4.23/raft/tracker/progress.go
 */
export class Replication implements ReplicationHalf {
  readonly #id: number;
  readonly #voters: readonly number[];
  /** Given: the entries of this node, and how many of them are committed. */
  readonly #log: RaftLog;
  /** The term in which this node leads, or has led last. */
  #term = 0;
  /** All other voters while this node leads. Empty while it does not. */
  readonly #peers = new Map<number, Progress>();

  /** `saved` is the log that the node had before a restart. */
  constructor(id: number, voters: readonly number[], saved?: SavedLog) {
    this.#id = id;
    this.#voters = voters;
    this.#log = new RaftLog(saved);
  }

  /** Takes a message of the present term. Gives the messages to send, [] for none. */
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

  /** A follower gets entries from its leader. Gives the answer. */
  #take(message: MsgApp): MsgAppResp {
    // TODO step 2, Following (rules 2 to 4).
    // TODO step 3, What a follower commits (rule 5).
    throw new NotImplemented('step 2: take');
  }

  /** Given: the answer that refuses a MsgApp. Its hint names the last entry that can be the same as the leader's. */
  #refuse({ from, to, term, index, logTerm }: MsgApp): MsgAppResp {
    const rejectHint = this.#log.lastUpTo(index, logTerm);
    const hint = { rejectHint, logTerm: this.#log.termAt(rejectHint)! };
    return { type: 'MsgAppResp', from: to, to: from, term, index, reject: true, ...hint };
  }

  /** Given: the answer that accepts a MsgApp. `index` is that of the last entry that the message covers. */
  #accept({ from, to, term }: MsgApp, index: number): MsgAppResp {
    const hint = { rejectHint: 0, logTerm: 0 };
    return { type: 'MsgAppResp', from: to, to: from, term, index, reject: false, ...hint };
  }

  /** A follower gets a heartbeat from its leader. Gives the answer. */
  #hear({ from, to, term, commit }: MsgHeartbeat): MsgHeartbeatResp {
    // TODO step 3, What a follower commits (rule 6).
    throw new NotImplemented('step 3: hear');
  }

  /** This node has won the election of `term`. Gives the MsgApp for each other voter. */
  becomeLeader(term: number): Message[] {
    // TODO step 4, Leading (rule 7).
    throw new NotImplemented('step 4: becomeLeader');
  }

  /** A client writes `data`. Only leaders are asked. Gives the MsgApp for each other voter. */
  propose(data: string): Message[] {
    // TODO step 4, Leading (rule 8).
    // TODO step 6, Committing (rule 14): the log has grown.
    throw new NotImplemented('step 4: propose');
  }

  /** The MsgApp that brings another voter all that it lacks. */
  #appendTo(peer: number): MsgApp {
    // TODO step 4, Leading (rule 9).
    throw new NotImplemented('step 4: appendTo');
  }

  /** The leader learns that a voter has taken entries. */
  #accepted({ from, index }: MsgAppResp): Message[] {
    // TODO step 5, Bringing peers up to date (rules 10 and 11).
    // TODO step 6, Committing (rules 14 and 15): a `match` has grown.
    throw new NotImplemented('step 5: accepted');
  }

  /** The leader learns that a voter has another entry before those of the last MsgApp. */
  #refused({ from, index, rejectHint, logTerm }: MsgAppResp): Message[] {
    // TODO step 5, Bringing peers up to date (rule 12).
    throw new NotImplemented('step 5: refused');
  }

  /** The leader sends a voter what it lacks, if it lacks anything. */
  #catchUp(peer: number): Message[] {
    // TODO step 5, Bringing peers up to date (rule 11).
    throw new NotImplemented('step 5: catchUp');
  }

  /** Moves the leader's commit index as far as it can. Gives true if it has moved. */
  #countCommit(): boolean {
    // TODO step 6, Committing (rules 13 and 14).
    throw new NotImplemented('step 6: countCommit');
  }

  /** Given: another node leads, or soon will. */
  becomeFollower(_term: number, _leader: number): void {
    this.#peers.clear();
  }

  /** Given: the commit index for a heartbeat to `peer`. Only the entries up to `match` are surely the same there. */
  commitFor(peer: number): number {
    return Math.min(this.#log.commit, this.#peers.get(peer)?.match ?? 0);
  }

  /** Given: the committed entries that it has not given yet. The store carries them out. */
  takeCommitted(): Entry[] {
    return this.#log.takeCommitted();
  }

  /** Given: the whole log, from index 1 on. */
  get entries(): readonly Entry[] {
    return this.#log.entriesFrom(1);
  }

  /** Given: the index of the last committed entry; 0 for none. */
  get commit(): number {
    return this.#log.commit;
  }

  /** Given: the index of the last entry; 0 for an empty log. */
  get lastIndex(): number {
    return this.#log.lastIndex;
  }

  /** Given: the term of the last entry; 0 for an empty log. */
  get lastTerm(): number {
    return this.#log.termAt(this.#log.lastIndex)!;
  }
}
