import {
  type ClusterNode,
  type ElectionHalf,
  type Entry,
  type LogEnd,
  type Message,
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
  private applied: number;

  /** `previous` is the stopped instance of the same node, if this is a restart. */
  constructor(
    classes: RaftClasses,
    readonly id: number,
    voters: readonly number[],
    seed: number,
    previous?: Peer,
  ) {
    this.applied = previous?.applied ?? 0;
    const replication = new classes.Replication(id, voters, previous?.saved);
    const config = { id, voters, seed, ...timing, log: new LiveLogEnd(replication) };
    this.election = new classes.Election(
      previous ? { ...config, hardState: previous.raft.hardState } : config,
    );
    this.replication = replication;
    this.raft = new RaftNode(this.election, replication);
  }

  tick(): Message[] {
    return this.raft.tick();
  }

  step(message: Message): Message[] {
    return this.raft.step(message);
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
