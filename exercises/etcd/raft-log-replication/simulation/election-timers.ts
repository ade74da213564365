import type { TracedEvent } from 'course/kit';
import type { PeerView } from './peer.ts';

/**
 * Reconstructs each node's election timer from the trace: the time since it last heard from a
 * leader or voted.
 */
export class ElectionTimers {
  private readonly resetAt = new Map<number, number>();
  private readonly terms = new Map<number, number>();
  private tick = 0;

  /** Returns the ticks since the node's timer was last reset. */
  elapsed(id: number): number {
    return this.tick - (this.resetAt.get(id) ?? 0);
  }

  /**
   * Updates the timers from the events of the current tick. A node's timer also resets when it
   * enters a newer term or grants a vote.
   */
  observe(events: readonly TracedEvent[], views: readonly PeerView[]): void {
    for (const event of events) {
      if (event.what === 'started') this.resetAt.set(event.node, event.tick);
      if (event.what === 'sent' && isGrantedVote(event.message))
        this.resetAt.set(event.message.from, event.tick);
    }
    for (const { id, role, term } of views) {
      if (role === 'leader' || term > (this.terms.get(id) ?? 0)) this.resetAt.set(id, this.tick);
      this.terms.set(id, term);
    }
    for (const event of events) {
      if (event.what === 'arrived' && isFromLeader(event.message, views))
        this.resetAt.set(event.message.to, event.tick);
    }
  }

  /** Advances the time, which also passes in ticks without events. */
  advanceTo(tick: number): void {
    this.tick = tick;
  }
}

function isGrantedVote(message: { type: string; reject?: boolean }): boolean {
  return message.type === 'MsgVoteResp' && message.reject === false;
}

function isFromLeader(
  { type, term, to }: { type: string; term: number; to: number },
  views: readonly PeerView[],
): boolean {
  const receiver = views.find(({ id }) => id === to);
  return (type === 'MsgApp' || type === 'MsgHeartbeat') && term === receiver?.term;
}
