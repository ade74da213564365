import {
  type Entry,
  type Message,
  type MsgApp,
  type MsgAppResp,
  type MsgHeartbeat,
  type MsgHeartbeatResp,
  RaftLog,
  type ReplicationHalf,
  type SavedLog,
} from 'course/kit';

/**
 * Returns the highest index that a majority of the voters has reached. `match` holds each voter's index.
 *
 * Upstream: etcd raft, quorum/majority.go (CommittedIndex).
 */
export function committedIndex(
  voters: readonly number[],
  match: ReadonlyMap<number, number>,
): number {
  const reached = voters.map((id) => match.get(id) ?? 0).sort((a, b) => a - b);
  const quorum = Math.floor(voters.length / 2) + 1;
  return reached.at(-quorum)!;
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
    const { index, logTerm, entries, commit } = message;
    if (this.#log.termAt(index) !== logTerm) return this.#refuse(message);
    const isNew = (entry: Entry) => this.#log.termAt(entry.index) !== entry.term;
    // If they're all here already, the message may be stale, and the entries after them may be newer.
    if (entries.some(isNew)) this.#log.replaceFrom(entries);
    const covered = index + entries.length;
    this.#log.commitTo(Math.min(commit, covered));
    return this.#accept(message, covered);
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
    this.#log.commitTo(commit);
    return { type: 'MsgHeartbeatResp', from: to, to: from, term };
  }

  /** Called when this node wins the election for `term`. Returns a MsgApp for every other voter. */
  becomeLeader(term: number): Message[] {
    this.#term = term;
    const next = this.#log.lastIndex + 1;
    for (const id of this.#voters) if (id !== this.#id) this.#peers.set(id, { match: 0, next });
    return this.propose('');
  }

  /** Handles a client's write of `data`. Only called on the leader. Returns a MsgApp for every other voter. */
  propose(data: string): Message[] {
    this.#log.append(this.#term, data);
    this.#countCommit();
    return this.#appendToAll();
  }

  #appendToAll(): Message[] {
    return [...this.#peers.keys()].map((id) => this.#appendTo(id));
  }

  /** Builds the MsgApp that carries everything a voter is missing. */
  #appendTo(peer: number): MsgApp {
    const { next } = this.#peers.get(peer)!;
    return {
      ...{ type: 'MsgApp', from: this.#id, to: peer, term: this.#term },
      ...{ index: next - 1, logTerm: this.#log.termAt(next - 1)! },
      ...{ entries: this.#log.entriesFrom(next), commit: this.#log.commit },
    };
  }

  /** Called on the leader when a voter has accepted entries. */
  #accepted({ from, index }: MsgAppResp): Message[] {
    const peer = this.#peers.get(from);
    if (!peer || index <= peer.match) return [];
    peer.match = index;
    peer.next = index + 1;
    return this.#countCommit() ? this.#appendToAll() : this.#catchUp(from);
  }

  /** Called on the leader when a voter rejects a MsgApp because the preceding entry doesn't match. */
  #refused({ from, index, rejectHint, logTerm }: MsgAppResp): Message[] {
    const peer = this.#peers.get(from);
    if (!peer || index <= peer.match || index !== peer.next - 1) return [];
    peer.next = this.#log.lastUpTo(rejectHint, logTerm) + 1;
    return [this.#appendTo(from)];
  }

  /** Sends a voter the entries it's missing, if any. */
  #catchUp(peer: number): Message[] {
    const match = this.#peers.get(peer)?.match ?? Infinity;
    return match < this.#log.lastIndex ? [this.#appendTo(peer)] : [];
  }

  /** Advances the leader's commit index as far as possible. Returns true if it moved. */
  #countCommit(): boolean {
    const match = new Map([...this.#peers].map(([id, peer]) => [id, peer.match]));
    const index = committedIndex(this.#voters, match.set(this.#id, this.#log.lastIndex));
    // An entry from an earlier term can still be overwritten, even if a majority has it.
    if (index <= this.#log.commit || this.#log.termAt(index) !== this.#term) return false;
    this.#log.commitTo(index);
    return true;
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
