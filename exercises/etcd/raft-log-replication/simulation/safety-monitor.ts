import {
  type Entry,
  Safety,
  type SafetyProperty,
  type TracedEvent,
  type Violation,
} from 'course/kit';
import { msg, t } from '#simulation';
import type { PeerView } from './peer.ts';

/** `seen` is the kit's evidence, which stays English like a test's failure message. */
const violationMessages: Readonly<Record<SafetyProperty, string>> = {
  'One vote': msg(
    'One vote is violated: {seen}. Raft guarantees that a node votes for at most one candidate in a term.',
  ),
  'Election safety': msg(
    'Election safety is violated: {seen}. Raft guarantees that a term has at most one leader.',
  ),
  'Leader append-only': msg(
    'Leader append-only is violated: {seen}. Raft guarantees that a leader only appends to its log and never changes or removes entries.',
  ),
  'Log matching': msg(
    'Log matching is violated: {seen}. Raft guarantees that if two logs have an entry with the same index and term, they match up to that entry.',
  ),
  'Leader completeness': msg(
    'Leader completeness is violated: {seen}. Raft guarantees that a committed entry is in the log of every leader of a later term.',
  ),
  'State machine safety': msg(
    'State machine safety is violated: {seen}. Raft guarantees that no two nodes apply different entries at the same index.',
  ),
};

/**
 * Checks Raft's safety properties as the cluster runs. It never reports anything for a correct
 * implementation.
 */
export class SafetyMonitor {
  private readonly safety = new Safety();

  get violations(): readonly Violation[] {
    return this.safety.violations;
  }

  /** Records the latest events and describes any new violations. */
  observe(
    events: readonly TracedEvent[],
    views: readonly PeerView[],
    applied: readonly { readonly id: number; readonly entry: Entry }[],
  ): string[] {
    const reportedCount = this.safety.violations.length;
    for (const event of events) {
      if (event.what === 'sent') this.safety.sent(event.message);
    }
    for (const view of views) {
      if (view.running) this.safety.looked(view);
    }
    for (const { id, entry } of applied) this.safety.applied(id, entry);
    return this.safety.violations
      .slice(reportedCount)
      .map(({ property, seen }) => t(violationMessages[property], { seen }));
  }
}
