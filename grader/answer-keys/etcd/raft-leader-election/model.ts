import type { LogEnd, Message } from 'course/kit';
import type { NodeState } from './nodes.ts';

/**
 * A model of a follower whose election timer never fires, derived from the brief's rules. Where the
 * rules allow either response, it adopts the learner's.
 */
export class FollowerModel {
  state: NodeState = { role: 'follower', term: 0, vote: 0, leader: 0 };

  constructor(private readonly log: LogEnd) {}

  /**
   * Returns the expected response, or null if there is none. `actualReject` is the `reject` field
   * of the learner's response, if it has one.
   */
  step(message: Message, actualReject: boolean | null): { type: string; reject: boolean } | null {
    const isVoteRequest = message.type === 'MsgVote';
    const isFromLeader = message.type === 'MsgApp' || message.type === 'MsgHeartbeat';
    if (message.term < this.state.term) {
      if (isVoteRequest) return { type: 'MsgVoteResp', reject: true };
      return isFromLeader ? { type: 'MsgAppResp', reject: true } : null;
    }
    if (message.term > this.state.term)
      this.state = { role: 'follower', term: message.term, vote: 0, leader: 0 };
    if (isFromLeader) this.state = { ...this.state, leader: message.from };
    if (!isVoteRequest) return null;
    const isGranted = this.shouldGrant(message, actualReject);
    if (isGranted) this.state = { ...this.state, vote: message.from };
    return { type: 'MsgVoteResp', reject: !isGranted };
  }

  private shouldGrant(
    { from, index, logTerm }: Message & { type: 'MsgVote' },
    actualReject: boolean | null,
  ): boolean {
    const { vote, leader } = this.state;
    const isBehind =
      logTerm < this.log.lastTerm || (logTerm === this.log.lastTerm && index < this.log.lastIndex);
    if (isBehind) return false;
    if (vote !== 0) return vote === from;
    return leader === 0 || actualReject === false;
  }
}
