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
 * The highest index that a majority of the voters has reached. `match` says how far each of them is.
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
    const { index, logTerm, entries, commit } = message;
    if (this.#log.termAt(index) !== logTerm) return this.#refuse(message);
    const isNew = (entry: Entry) => this.#log.termAt(entry.index) !== entry.term;
    // If all of them are here, the message can be old, and what follows them newer.
    if (entries.some(isNew)) this.#log.replaceFrom(entries);
    const covered = index + entries.length;
    this.#log.commitTo(Math.min(commit, covered));
    return this.#accept(message, covered);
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
    this.#log.commitTo(commit);
    return { type: 'MsgHeartbeatResp', from: to, to: from, term };
  }

  /** This node has won the election of `term`. Gives the MsgApp for each other voter. */
  becomeLeader(term: number): Message[] {
    this.#term = term;
    const next = this.#log.lastIndex + 1;
    for (const id of this.#voters) if (id !== this.#id) this.#peers.set(id, { match: 0, next });
    return this.propose('');
  }

  /** A client writes `data`. Only leaders are asked. Gives the MsgApp for each other voter. */
  propose(data: string): Message[] {
    this.#log.append(this.#term, data);
    this.#countCommit();
    return this.#appendToAll();
  }

  #appendToAll(): Message[] {
    return [...this.#peers.keys()].map((id) => this.#appendTo(id));
  }

  /** The MsgApp that brings another voter all that it lacks. */
  #appendTo(peer: number): MsgApp {
    const { next } = this.#peers.get(peer)!;
    return {
      ...{ type: 'MsgApp', from: this.#id, to: peer, term: this.#term },
      ...{ index: next - 1, logTerm: this.#log.termAt(next - 1)! },
      ...{ entries: this.#log.entriesFrom(next), commit: this.#log.commit },
    };
  }

  /** The leader learns that a voter has taken entries. */
  #accepted({ from, index }: MsgAppResp): Message[] {
    const peer = this.#peers.get(from);
    if (!peer || index <= peer.match) return [];
    peer.match = index;
    peer.next = index + 1;
    return this.#countCommit() ? this.#appendToAll() : this.#catchUp(from);
  }

  /** The leader learns that a voter has another entry before those of the last MsgApp. */
  #refused({ from, index, rejectHint, logTerm }: MsgAppResp): Message[] {
    const peer = this.#peers.get(from);
    if (!peer || index <= peer.match || index !== peer.next - 1) return [];
    peer.next = this.#log.lastUpTo(rejectHint, logTerm) + 1;
    return [this.#appendTo(from)];
  }

  /** The leader sends a voter what it lacks, if it lacks anything. */
  #catchUp(peer: number): Message[] {
    const match = this.#peers.get(peer)?.match ?? Infinity;
    return match < this.#log.lastIndex ? [this.#appendTo(peer)] : [];
  }

  /** Moves the leader's commit index as far as it can. Gives true if it has moved. */
  #countCommit(): boolean {
    const match = new Map([...this.#peers].map(([id, peer]) => [id, peer.match]));
    const index = committedIndex(this.#voters, match.set(this.#id, this.#log.lastIndex));
    // An entry of an earlier term can still be overwritten, even if a majority has it.
    if (index <= this.#log.commit || this.#log.termAt(index) !== this.#term) return false;
    this.#log.commitTo(index);
    return true;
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
