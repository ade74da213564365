import { type Entry, Safety, safetyProperties, type TracedEvent } from 'course/kit';
import type { PeerView } from './peer.ts';

/**
 * Checks Raft's safety properties as the cluster runs. It never reports anything for a correct
 * implementation.
 */
export class SafetyMonitor {
  private readonly safety = new Safety();

  /** Records the latest events and describes any new violations. */
  findViolations(
    events: readonly TracedEvent[],
    views: readonly PeerView[],
    applied: readonly { readonly id: number; readonly entry: Entry }[],
  ): string[] {
    const reportedCount = this.safety.violations.length;
    for (const event of events) if (event.what === 'sent') this.safety.sent(event.message);
    for (const view of views) if (view.running) this.safety.looked(view);
    for (const { id, entry } of applied) this.safety.applied(id, entry);
    return this.safety.violations
      .slice(reportedCount)
      .map(
        ({ property, seen }) =>
          `${property} is violated: ${seen}. Raft guarantees that ${safetyProperties[property]}.`,
      );
  }
}
