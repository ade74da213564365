import { bindMethods } from '../bind-methods.ts';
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
  ) {
    bindMethods(this, RaftNode);
  }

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
    return this.runElection(() => this.election.tick());
  }

  step(message: Message): Message[] {
    const responses = this.runElection(() => this.election.step(message));
    if (!isReplicationMessage(message) || message.term !== this.election.term) return responses;
    return [...responses, ...this.replication.step(message)];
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

  /**
   * Runs the election step, then notifies the replication half of any change. Heartbeats are filled
   * in last, because only a leader knows what its peers have.
   */
  private runElection(decide: () => Message[]): Message[] {
    const before = this.roleState();
    const messages = decide();
    const replicationMessages = this.notifyReplication(before);
    return [...messages.map((message) => this.withCommit(message)), ...replicationMessages];
  }

  private notifyReplication(before: RoleState): Message[] {
    const { role, term, leader } = this.roleState();
    if (role === before.role && term === before.term && leader === before.leader) return [];
    if (role === 'leader') return this.replication.becomeLeader(term);
    this.replication.becomeFollower(term, leader);
    return [];
  }

  private roleState(): RoleState {
    const { role, term, leader } = this.election;
    return { role, term, leader };
  }

  private withCommit(message: Message): Message {
    if (message.type !== 'MsgHeartbeat') return message;
    return { ...message, commit: this.replication.commitFor(message.to) };
  }
}

type RoleState = Pick<ElectionHalf, 'role' | 'term' | 'leader'>;

function isReplicationMessage({ type }: Message): boolean {
  return type !== 'MsgVote' && type !== 'MsgVoteResp';
}
