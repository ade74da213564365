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
 * The half of a Raft node that elects the leader: terms, votes and timers.
 *
 * The surrounding program calls `tick()` at regular intervals and `step(message)` for each incoming message, and sends
 * the messages they return. Node ids are integers starting at 1, and 0 means nobody.
 *
 * Upstream: the extended Raft paper, sections 5.1, 5.2 and 5.4.1; etcd raft/raft.go.
 */
export class Election implements ElectionHalf {
  /** This node's current role. */
  role: RaftRole = 'follower';
  /** The current term, or 0 before the first election. It never decreases. */
  term = 0;
  /** The node that this one voted for in the current term, or 0 for none. */
  vote = 0;
  /** The leader of the current term, or 0 if it's unknown. */
  leader = 0;
  /** Provided: `this.#random.intn(n)` returns a random number from 0 to n-1. */
  readonly #random: Random;
  private readonly config: ElectionConfig;
  /** Ticks since the timer was reset, or for a leader, since its last heartbeats. */
  #elapsed = 0;
  /** The election timeout, in ticks. */
  #timeout = 0;
  /** The nodes that have voted for this candidate. Using a set means that a duplicate response counts once. */
  #votes = new Set<number>();

  /** `config.hardState` is what the node had on disk when it stopped. A new node has none. */
  constructor(config: ElectionConfig) {
    this.config = config;
    this.#random = seededRandom(config.seed);
    this.term = config.hardState?.term ?? 0;
    this.vote = config.hardState?.vote ?? 0;
    this.#resetTimeout();
  }

  /** Advances time by one tick. Returns the messages to send, or [] for none. */
  tick(): Message[] {
    this.#elapsed += 1;
    if (this.role !== 'leader') return this.#elapsed < this.#timeout ? [] : this.#campaign();
    return this.#elapsed < this.config.heartbeatTick ? [] : this.#sendHeartbeats();
  }

  /** Randomizing makes it unlikely that two nodes campaign at once and split the vote. */
  #resetTimeout(): void {
    const { electionTick } = this.config;
    this.#elapsed = 0;
    this.#timeout = electionTick + this.#random.intn(electionTick);
  }

  /** In a new term, the node hasn't voted yet and doesn't know the leader. */
  #enterTerm(term: number): void {
    this.role = 'follower';
    this.term = term;
    this.vote = 0;
    this.leader = 0;
    this.#resetTimeout();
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

  /** Send the first heartbeats immediately, before another node times out. */
  #lead(): Message[] {
    this.role = 'leader';
    this.leader = this.config.id;
    return this.#sendHeartbeats();
  }

  #sendHeartbeats(): Message[] {
    this.#elapsed = 0;
    return this.#toOthers({ type: 'MsgHeartbeat', commit: 0 });
  }

  /** Handles a message from another node. Returns the messages to send, or [] for none. */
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

  /** Handles a candidate's vote request. Returns the response. */
  #answerVote(request: MsgVote): Message {
    const { from } = request;
    const canVote = this.vote === 0 || this.vote === from;
    const granted = canVote && isUpToDate(request, this.config.log);
    if (granted) {
      this.vote = from;
      this.#elapsed = 0;
    }
    return { ...this.#to(from), type: 'MsgVoteResp', reject: !granted };
  }

  /** Handles a response to this node's vote request. */
  #countVote({ from, reject }: MsgVoteResp): Message[] {
    if (this.role !== 'candidate' || reject) return [];
    if (this.config.voters.includes(from)) this.#votes.add(from);
    return this.#hasWon() ? this.#lead() : [];
  }

  /** Handles a message from the leader of the current term. */
  #follow(leader: number): Message[] {
    this.role = 'follower';
    this.leader = leader;
    this.#elapsed = 0;
    return [];
  }

  /** Provided: responds to a message from an older term, telling a stale leader or candidate the current one. */
  #refuseOld({ type, from }: Message): Message[] {
    const nothing = { index: 0, rejectHint: 0, logTerm: 0 };
    if (type === 'MsgVote') return [{ ...this.#to(from), type: 'MsgVoteResp', reject: true }];
    if (type === 'MsgApp' || type === 'MsgHeartbeat')
      return [{ ...this.#to(from), type: 'MsgAppResp', reject: true, ...nothing }];
    return [];
  }

  /** Provided: sends the same content to all other nodes, as in `#toOthers({ type: 'MsgHeartbeat', commit: 0 })`. */
  #toOthers(content: Content): Message[] {
    const others = this.config.voters.filter((id) => id !== this.config.id);
    return others.map((to) => ({ ...this.#to(to), ...content }));
  }

  /** Provided: the fields that every message to the given node has. */
  #to(to: number): { from: number; to: number; term: number } {
    return { from: this.config.id, to, term: this.term };
  }
}

type Content =
  | { type: 'MsgVote'; index: number; logTerm: number }
  | { type: 'MsgHeartbeat'; commit: number };

/** Whether the candidate's log is at least as up to date as `mine`. */
function isUpToDate({ index, logTerm }: MsgVote, { lastIndex, lastTerm }: LogEnd): boolean {
  return logTerm > lastTerm || (logTerm === lastTerm && index >= lastIndex);
}
