import {
  type ElectionConfig,
  type ElectionHalf,
  type LogEnd,
  type Message,
  type MsgVote,
  type MsgVoteResp,
  type RaftRole,
  type Random,
  seededRandom,
} from 'course/kit';

/**
 * The half of a Raft node that decides who leads: terms, votes, timers.
 *
 * Whoever runs the node calls `tick()` at even intervals and `step(message)` for each message that arrives, and sends
 * what they give. Node ids are whole numbers from 1; 0 stands for nobody.
 *
 * Settled by: the extended Raft paper, sections 5.1, 5.2 and 5.4.1; etcd raft/raft.go.
 */
export class Election implements ElectionHalf {
  /** What this node is now. */
  role: RaftRole = 'follower';
  /** The present term; 0 before the first election. It never goes down. */
  term = 0;
  /** The node that this node voted for in the present term; 0 for none. */
  vote = 0;
  /** The leader of the present term; 0 if this node does not know it. */
  leader = 0;
  /** Given: `this.#random.intn(n)` is a random number from 0 to n-1. */
  readonly #random: Random;
  /** Ticks since the node began to wait; for a leader, since the last heartbeat. */
  #ticks = 0;
  #timeout = 0;
  /** Who voted for this candidate. */
  #votes = new Set<number>();

  /** `config.hardState` is what a node had on disk when it stopped. A new node has none. */
  constructor(private readonly config: ElectionConfig) {
    this.#random = seededRandom(config.seed);
    if (config.hardState) {
      this.term = config.hardState.term;
      this.vote = config.hardState.vote;
    }
    this.#newTimeout();
  }

  /** One tick passes. Gives the messages to send, [] for none. */
  tick(): Message[] {
    this.#ticks++;
    if (this.role === 'leader') {
      if (this.#ticks < this.config.heartbeatTick) return [];
      this.#ticks = 0;
      return this.#toOthers({ type: 'MsgHeartbeat', commit: 0 });
    }
    return this.#ticks < this.#timeout ? [] : this.#campaign();
  }

  /** Counts from 0 again, up to a new timeout. */
  #newTimeout(): void {
    const { electionTick } = this.config;
    this.#ticks = 0;
    this.#timeout = electionTick + this.#random.intn(electionTick);
  }

  #campaign(): Message[] {
    this.role = 'candidate';
    this.term++;
    this.vote = this.config.id;
    this.leader = 0;
    this.#votes = new Set([this.config.id]);
    this.#newTimeout();
    if (this.#hasWon()) return this.#lead();
    const { lastIndex, lastTerm } = this.config.log;
    return this.#toOthers({ type: 'MsgVote', index: lastIndex, logTerm: lastTerm });
  }

  #hasWon(): boolean {
    return this.#votes.size > this.config.voters.length / 2;
  }

  #lead(): Message[] {
    this.role = 'leader';
    this.leader = this.config.id;
    this.#ticks = 0;
    return this.#toOthers({ type: 'MsgHeartbeat', commit: 0 });
  }

  /** A message arrives from another node. Gives the messages to send, [] for none. */
  step(message: Message): Message[] {
    if (message.term < this.term) return this.#refuseOld(message);
    if (message.term > this.term) {
      if (this.role === 'leader') this.#newTimeout();
      this.role = 'follower';
      this.term = message.term;
      this.vote = 0;
      this.leader = 0;
    }
    switch (message.type) {
      case 'MsgVote':
        return [this.#answerVote(message)];
      case 'MsgVoteResp':
        return this.#countVote(message);
      case 'MsgApp':
      case 'MsgHeartbeat':
        return this.#follow(message.from);
      default:
        return [];
    }
  }

  /** A candidate asks for the vote of this node. Gives the answer. */
  #answerVote(request: MsgVote): Message {
    const free = this.vote === 0 || this.vote === request.from;
    const granted = free && isUpToDate(request, this.config.log);
    if (granted) {
      this.vote = request.from;
      this.#ticks = 0;
    }
    return { ...this.#to(request.from), type: 'MsgVoteResp', reject: !granted };
  }

  /** A node answers the request of this node for its vote. */
  #countVote(answer: MsgVoteResp): Message[] {
    if (this.role !== 'candidate' || answer.reject) return [];
    if (!this.config.voters.includes(answer.from)) return [];
    this.#votes.add(answer.from);
    return this.#hasWon() ? this.#lead() : [];
  }

  /** The leader of the present term has sent a message. */
  #follow(leader: number): Message[] {
    this.role = 'follower';
    this.leader = leader;
    this.#ticks = 0;
    return [];
  }

  /** Given: answers a message of an older term. A leader or candidate of that term learns the present one. */
  #refuseOld({ type, from }: Message): Message[] {
    const nothing = { index: 0, rejectHint: 0, logTerm: 0 };
    if (type === 'MsgVote') return [{ ...this.#to(from), type: 'MsgVoteResp', reject: true }];
    if (type === 'MsgApp' || type === 'MsgHeartbeat')
      return [{ ...this.#to(from), type: 'MsgAppResp', reject: true, ...nothing }];
    return [];
  }

  /** Given: the same content to all other nodes, for example `#toOthers({ type: 'MsgHeartbeat', commit: 0 })`. */
  #toOthers(content: Content): Message[] {
    const others = this.config.voters.filter((id) => id !== this.config.id);
    return others.map((to) => ({ ...this.#to(to), ...content }));
  }

  /** Given: what every message to this node has. */
  #to(to: number): { from: number; to: number; term: number } {
    return { from: this.config.id, to, term: this.term };
  }
}

type Content =
  | { type: 'MsgVote'; index: number; logTerm: number }
  | { type: 'MsgHeartbeat'; commit: number };

/** Is the log of the candidate at least as up to date as `mine`? */
function isUpToDate(request: MsgVote, mine: LogEnd): boolean {
  if (request.logTerm !== mine.lastTerm) return request.logTerm > mine.lastTerm;
  return request.index >= mine.lastIndex;
}
