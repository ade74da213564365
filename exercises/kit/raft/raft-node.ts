import type { ElectionHalf, RaftRole, ReplicationHalf } from './halves.ts';
import type { Entry, Message } from './message.ts';

/** Thrown if a proposal goes to a non-leader, or there is no leader. Retry on the leader. */
export class ProposalDropped extends Error {
  override readonly name = 'ProposalDropped';
  constructor() {
    super('raft proposal dropped');
  }
}

/** What a node must persist before sending a call's messages. */
export interface HardState {
  readonly term: number;
  readonly vote: number;
  readonly commit: number;
}

/**
 * A Raft node, which combines the election and replication halves. Call `tick` at regular intervals (100 ms in etcd) and
 * `step` for each incoming message. Both return the messages to send, which may be lost.
 * Upstream: etcd raft/rawnode.go.
 */
export class RaftNode {
  constructor(
    private readonly election: ElectionHalf,
    private readonly replication: ReplicationHalf,
  ) {}

  get role(): RaftRole {
    return this.election.role;
  }

  get term(): number {
    return this.election.term;
  }

  /** The known leader of this term, or 0 for none. */
  get leader(): number {
    return this.election.leader;
  }

  get hardState(): HardState {
    const { term, vote } = this.election;
    return { term, vote, commit: this.replication.commit };
  }

  tick(): Message[] {
    return this.elect(() => this.election.tick());
  }

  step(message: Message): Message[] {
    const answers = this.elect(() => this.election.step(message));
    if (!aboutLog(message) || message.term !== this.election.term) return answers;
    return [...answers, ...this.replication.step(message)];
  }

  /** Appends an entry to the leader's log. Throws ProposalDropped if this node isn't the leader. */
  propose(data: string): Message[] {
    if (this.election.role !== 'leader') throw new ProposalDropped();
    return this.replication.propose(data);
  }

  /** Returns the entries committed since the last call, in the order they must be applied. */
  takeCommitted(): Entry[] {
    return this.replication.takeCommitted();
  }

  /** Runs the election step, then notifies the log of any change. Only a leader's log can report what peers have. */
  private elect(decide: () => Message[]): Message[] {
    const before = this.standing();
    const messages = decide();
    const told = this.tellLog(before);
    return [...messages.map((message) => this.withCommit(message)), ...told];
  }

  private tellLog(before: Standing): Message[] {
    const { role, term, leader } = this.standing();
    if (role === before.role && term === before.term && leader === before.leader) return [];
    if (role === 'leader') return this.replication.becomeLeader(term);
    this.replication.becomeFollower(term, leader);
    return [];
  }

  private standing(): Standing {
    const { role, term, leader } = this.election;
    return { role, term, leader };
  }

  private withCommit(message: Message): Message {
    if (message.type !== 'MsgHeartbeat') return message;
    return { ...message, commit: this.replication.commitFor(message.to) };
  }
}

type Standing = Pick<ElectionHalf, 'role' | 'term' | 'leader'>;

function aboutLog({ type }: Message): boolean {
  return type !== 'MsgVote' && type !== 'MsgVoteResp';
}
