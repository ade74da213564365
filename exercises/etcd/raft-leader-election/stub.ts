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
 * The half of a Raft node that elects the leader: terms, votes and timers.
 *
 * The surrounding program calls `tick()` at regular intervals and `step(message)` for each incoming message, and sends
 * the messages they return. Node ids are integers starting at 1, and 0 means nobody.
 *
 * Upstream: the extended Raft paper, sections 5.1, 5.2 and 5.4.1; etcd raft/raft.go.
 * https://github.com/etcd-io/etcd/blob/v3.4.23/raft/raft.go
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

  /** `config.hardState` is what the node had on disk when it stopped. A new node has none. */
  constructor(config: ElectionConfig) {
    this.config = config;
    this.#random = seededRandom(config.seed);
    // TODO step 1, Waiting for a leader (rules 1 and 3).
  }

  /** Advances time by one tick. Returns the messages to send, or [] for none. */
  tick(): Message[] {
    // TODO step 1, Waiting for a leader (rules 2 and 3): a follower.
    // TODO step 3, Winning (rules 9 and 10): a candidate.
    // TODO step 4, Leading and following (rule 11): a leader.
    throw new NotImplemented('step 1: tick');
  }

  /** Handles a message from another node. Returns the messages to send, or [] for none. */
  step(message: Message): Message[] {
    // TODO step 5, Terms (rules 13 and 14): messages from an older or newer term.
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
    // TODO step 2, Votes (rules 4 to 6). `#to(request.from)` returns the response's common fields.
    throw new NotImplemented('step 2: answerVote');
  }

  /** Handles a response to this node's vote request. */
  #countVote(answer: MsgVoteResp): Message[] {
    // TODO step 3, Winning (rules 7 and 8).
    throw new NotImplemented('step 3: countVote');
  }

  /** Handles a message from the leader of the current term. */
  #follow(leader: number): Message[] {
    // TODO step 4, Leading and following (rule 12).
    throw new NotImplemented('step 4: follow');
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
function isUpToDate(request: MsgVote, mine: LogEnd): boolean {
  // TODO step 2, Votes (rule 5).
  throw new NotImplemented('step 2: isUpToDate');
}
