import {
  type ElectionConfig,
  type ElectionHalf,
  type LogEnd,
  type Message,
  type MsgVote,
  type MsgVoteResp,
  NotImplemented,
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
 * Upstream: the extended Raft paper, sections 5.1, 5.2 and 5.4.1; etcd raft/raft.go.
 * https://github.com/etcd-io/etcd/blob/v3.4.23/raft/raft.go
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

  /** `config.hardState` is what a node had on disk when it stopped. A new node has none. */
  constructor(private readonly config: ElectionConfig) {
    this.#random = seededRandom(config.seed);
    // TODO step 1, Waiting for a leader (rules 1 and 3).
  }

  /** One tick passes. Gives the messages to send, [] for none. */
  tick(): Message[] {
    // TODO step 1, Waiting for a leader (rules 2 and 3): a follower.
    // TODO step 3, Winning (rules 9 and 10): a candidate.
    // TODO step 4, Leading and following (rule 11): a leader.
    throw new NotImplemented('step 1: tick');
  }

  /** A message arrives from another node. Gives the messages to send, [] for none. */
  step(message: Message): Message[] {
    // TODO step 5, Terms (rules 13 and 14): messages of an older or a newer term.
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
    // TODO step 2, Votes (rules 4 to 6). `#to(request.from)` begins the answer.
    throw new NotImplemented('step 2: answerVote');
  }

  /** A node answers the request of this node for its vote. */
  #countVote(answer: MsgVoteResp): Message[] {
    // TODO step 3, Winning (rules 7 and 8).
    throw new NotImplemented('step 3: countVote');
  }

  /** The leader of the present term has sent a message. */
  #follow(leader: number): Message[] {
    // TODO step 4, Leading and following (rule 12).
    throw new NotImplemented('step 4: follow');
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
  // TODO step 2, Votes (rule 5).
  throw new NotImplemented('step 2: isUpToDate');
}
