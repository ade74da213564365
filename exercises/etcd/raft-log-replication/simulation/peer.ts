import {
  type ClusterNode,
  type ElectionHalf,
  type Entry,
  type HardState,
  type LogEnd,
  type Message,
  type MsgVote,
  RaftNode,
  type RaftRole,
  type ReplicationHalf,
  type SavedLog,
} from 'course/kit';
import type { Election } from '#exercise/etcd/raft-leader-election';
import type { Replication } from '#exercise/etcd/raft-log-replication';

/** The two halves of a Raft node, from the leader election and log replication exercises. */
export interface RaftClasses {
  readonly Election: typeof Election;
  readonly Replication: typeof Replication;
}

/**
 * Switches off a safeguard by changing what a node is told. That works on any correct file, and
 * leaves the messages on the network truthful.
 */
export interface Flaw {
  /** Returns the vote request as a voter with this log gets to see it. */
  misread?(request: MsgVote, log: LogEnd): MsgVote;
  /** Returns the saved state as a restarting node gets to see it. */
  misremember?(hardState: HardState): HardState;
}

/** What all of a cluster's nodes have in common. */
export interface PeerConfig {
  readonly classes: RaftClasses;
  readonly voters: readonly number[];
  readonly flaw: Flaw;
}

/** A snapshot of a node's state. */
export interface PeerView {
  readonly id: number;
  readonly running: boolean;
  readonly role: RaftRole;
  readonly term: number;
  readonly vote: number;
  readonly leader: number;
  readonly commit: number;
  readonly log: readonly Entry[];
}

/**
 * In ticks. An election timeout is between one and two times `electionTick`. etcd uses 10 and 1;
 * these values leave time to watch.
 */
export const timing = { electionTick: 8, heartbeatTick: 4 } as const;

/**
 * A node of the simulated cluster. It combines both halves and keeps their persistent state across
 * restarts.
 */
export class Peer implements ClusterNode {
  private readonly election: ElectionHalf;
  private readonly replication: ReplicationHalf;
  private readonly raft: RaftNode;
  private readonly flaw: Flaw;
  private applied: number;

  /** `previous` is the stopped instance of the same node, if this is a restart. */
  constructor(
    { classes, voters, flaw }: PeerConfig,
    readonly id: number,
    seed: number,
    previous?: Peer,
  ) {
    this.applied = previous?.applied ?? 0;
    const replication = new classes.Replication(id, voters, previous?.saved);
    const config = { id, voters, seed, ...timing, log: new LiveLogEnd(replication) };
    const saved = previous?.raft.hardState;
    this.election = new classes.Election(
      saved ? { ...config, hardState: flaw.misremember?.(saved) ?? saved } : config,
    );
    this.flaw = flaw;
    this.replication = replication;
    this.raft = new RaftNode(this.election, replication);
  }

  tick(): Message[] {
    return this.raft.tick();
  }

  step(message: Message): Message[] {
    const misread = message.type === 'MsgVote' && this.flaw.misread?.(message, this.replication);
    return this.raft.step(misread || message);
  }

  propose(data: string): Message[] {
    return this.raft.propose(data);
  }

  /** Applies and returns the entries committed since the last call. */
  apply(): Entry[] {
    const entries = this.raft.takeCommitted();
    this.applied = entries.at(-1)?.index ?? this.applied;
    return entries;
  }

  view(running: boolean): PeerView {
    const { role, term, vote, leader } = this.election;
    const { commit, entries } = this.replication;
    return { id: this.id, running, role, term, vote, leader, commit, log: entries };
  }

  private get saved(): SavedLog {
    const { entries, commit } = this.replication;
    return { entries, commit, applied: this.applied };
  }
}

/**
 * A live view of the end of a log. It's a class because prototype getters are evaluated on every
 * access, even from a sandbox, while an object's own getters aren't.
 */
class LiveLogEnd implements LogEnd {
  readonly #log: LogEnd;

  constructor(log: LogEnd) {
    this.#log = log;
  }

  get lastIndex(): number {
    return this.#log.lastIndex;
  }

  get lastTerm(): number {
    return this.#log.lastTerm;
  }
}
