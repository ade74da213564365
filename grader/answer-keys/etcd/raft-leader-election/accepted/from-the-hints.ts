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
// The stub with the last rung of every hint: as long as this passes, the hints lead there.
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

  /** `config.hardState` is what a node had on disk when it stopped. A new node has none. */
  #waited = 0;
  #timeout = 0;

  constructor(private readonly config: ElectionConfig) {
    this.#random = seededRandom(config.seed);
    this.term = config.hardState?.term ?? 0;
    this.vote = config.hardState?.vote ?? 0;
    this.#drawTimeout();
  }

  #drawTimeout(): void {
    const t = this.config.electionTick;
    this.#waited = 0;
    this.#timeout = t + this.#random.intn(t);
  }

  tick(): Message[] {
    this.#waited += 1;
    if (this.role === 'leader') {
      const due = this.config.heartbeatTick;
      if (this.#waited < due) return [];
      return this.#sendHeartbeats();
    }
    if (this.#waited < this.#timeout) return [];
    return this.#campaign();
  }

  #campaign(): Message[] {
    const { id, log } = this.config;
    this.role = 'candidate';
    this.term += 1;
    this.vote = id;
    this.leader = 0;
    this.#drawTimeout();
    this.#votes = new Set([id]);
    if (this.#hasWon()) return this.#lead();
    return this.#toOthers({
      type: 'MsgVote',
      index: log.lastIndex,
      logTerm: log.lastTerm,
    });
  }

  /** A message arrives from another node. Gives the messages to send, [] for none. */
  step(message: Message): Message[] {
    if (message.term < this.term) return this.#refuseOld(message);
    if (message.term > this.term) {
      this.role = 'follower';
      this.term = message.term;
      this.vote = 0;
      this.leader = 0;
      this.#drawTimeout();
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
    const { from } = request;
    const free = this.vote === 0 || this.vote === from;
    const granted = free && isUpToDate(request, this.config.log);
    if (granted) {
      this.vote = from;
      this.#waited = 0;
    }
    return {
      ...this.#to(from),
      type: 'MsgVoteResp',
      reject: !granted,
    };
  }

  /** A node answers the request of this node for its vote. */
  #votes = new Set<number>();

  #countVote(answer: MsgVoteResp): Message[] {
    const { from, reject } = answer;
    if (this.role !== 'candidate') return [];
    if (reject) return [];
    if (this.config.voters.includes(from)) this.#votes.add(from);
    return this.#hasWon() ? this.#lead() : [];
  }

  #hasWon(): boolean {
    const all = this.config.voters.length;
    return this.#votes.size > all / 2;
  }

  #lead(): Message[] {
    this.role = 'leader';
    this.leader = this.config.id;
    return this.#sendHeartbeats();
  }

  #sendHeartbeats(): Message[] {
    this.#waited = 0;
    return this.#toOthers({
      type: 'MsgHeartbeat',
      commit: 0,
    });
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
function isUpToDate(request: MsgVote, mine: LogEnd): boolean {
  if (request.logTerm !== mine.lastTerm) return request.logTerm > mine.lastTerm;
  return request.index >= mine.lastIndex;
}
