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
  /** Ticks since the wait began; a leader's since its last heartbeats. */
  #waited = 0;
  /** After so many ticks the wait is over. */
  #timeout = 0;
  /** The nodes that have voted for this candidate. In a set, an answer that comes twice counts once. */
  #votes = new Set<number>();

  /** `config.hardState` is what a node had on disk when it stopped. A new node has none. */
  constructor(private readonly config: ElectionConfig) {
    this.#random = seededRandom(config.seed);
    this.term = config.hardState?.term ?? 0;
    this.vote = config.hardState?.vote ?? 0;
    this.#drawTimeout();
  }

  /** One tick passes. Gives the messages to send, [] for none. */
  tick(): Message[] {
    this.#waited += 1;
    if (this.role !== 'leader') return this.#waited < this.#timeout ? [] : this.#campaign();
    return this.#waited < this.config.heartbeatTick ? [] : this.#sendHeartbeats();
  }

  /** The random part makes it rare that two nodes ask at the same time and share the votes. */
  #drawTimeout(): void {
    const { electionTick } = this.config;
    this.#waited = 0;
    this.#timeout = electionTick + this.#random.intn(electionTick);
  }

  /** A new term: the vote is free again, and the leader is not known. */
  #enterTerm(term: number): void {
    this.role = 'follower';
    this.term = term;
    this.vote = 0;
    this.leader = 0;
    this.#drawTimeout();
  }

  #campaign(): Message[] {
    const { id, log } = this.config;
    this.#enterTerm(this.term + 1);
    this.role = 'candidate';
    this.vote = id;
    this.#votes = new Set([id]);
    if (this.#hasWon()) return this.#lead();
    return this.#toOthers({ type: 'MsgVote', index: log.lastIndex, logTerm: log.lastTerm });
  }

  #hasWon(): boolean {
    return this.#votes.size > this.config.voters.length / 2;
  }

  /** The first heartbeats go out at once, before another node loses patience. */
  #lead(): Message[] {
    this.role = 'leader';
    this.leader = this.config.id;
    return this.#sendHeartbeats();
  }

  #sendHeartbeats(): Message[] {
    this.#waited = 0;
    return this.#toOthers({ type: 'MsgHeartbeat', commit: 0 });
  }

  /** A message arrives from another node. Gives the messages to send, [] for none. */
  step(message: Message): Message[] {
    if (message.term < this.term) return this.#refuseOld(message);
    if (message.term > this.term) this.#enterTerm(message.term);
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
    const { from } = request;
    const free = this.vote === 0 || this.vote === from;
    const granted = free && isUpToDate(request, this.config.log);
    if (granted) {
      this.vote = from;
      this.#waited = 0;
    }
    return { ...this.#to(from), type: 'MsgVoteResp', reject: !granted };
  }

  /** A node answers the request of this node for its vote. */
  #countVote({ from, reject }: MsgVoteResp): Message[] {
    if (this.role !== 'candidate' || reject) return [];
    if (this.config.voters.includes(from)) this.#votes.add(from);
    return this.#hasWon() ? this.#lead() : [];
  }

  /** The leader of the present term has sent a message. */
  #follow(leader: number): Message[] {
    this.role = 'follower';
    this.leader = leader;
    this.#waited = 0;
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
function isUpToDate({ index, logTerm }: MsgVote, { lastIndex, lastTerm }: LogEnd): boolean {
  return logTerm > lastTerm || (logTerm === lastTerm && index >= lastIndex);
}
