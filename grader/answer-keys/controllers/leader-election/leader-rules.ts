import type { Lease } from 'course/kit';
import type { Call, Settings } from './call.ts';
import { formatSeconds } from './timeline.ts';

/**
 * When one replica makes attempts, starts and stops (rules 6 to 10). Each handler records an event,
 * and returns a message if the event breaks a rule.
 */
export class LeaderRules {
  state: 'candidate' | 'leading' | 'stopped' = 'candidate';
  readonly #settings: Settings;
  readonly #name: string;
  #lastAttempt = Number.NEGATIVE_INFINITY;
  #lastSuccess = 0;
  #isReplaced = false;
  #isShutDown = false;
  #mustRelease = false;

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#name = settings.identity;
  }

  observe({ spec }: Lease): void {
    if (this.state === 'leading' && spec?.holderIdentity !== this.#name) this.#isReplaced = true;
  }

  onRequest({ method, startTime, requests }: Call): string | undefined {
    if (method === 'stop' && this.state === 'leading' && requests.includes('update'))
      return `Rule 9: ${this.#name} released the Lease before it called onStoppedLeading, so the next leader could start while ${this.#name} is still working.`;
    if (method !== 'tick') return undefined;
    if (this.#isShutDown) return `Rule 9: ${this.#name} sent a request in a tick after stop().`;
    if (this.state === 'stopped')
      return `Rule 8: ${this.#name} sent a request after it had stopped leading.`;
    if (this.#isOverdue(startTime))
      return `Rule 7: ${this.#name} sent a request when it should have called onStoppedLeading. ${this.#describeDeadline()}`;
    if (this.#isAttemptDue(startTime)) return undefined;
    return `Rule 6: ${this.#name} made an attempt too soon. ${this.#describePeriod(startTime)}`;
  }

  onStartedLeading({ hasWritten, startTime }: Call): string | undefined {
    if (this.state !== 'candidate') return `Rule 8: ${this.#name} called onStartedLeading again.`;
    this.state = 'leading';
    this.#lastSuccess = startTime;
    return hasWritten
      ? undefined
      : `Rule 6: ${this.#name} called onStartedLeading without a successful attempt.`;
  }

  onStoppedLeading({ method }: Call): string | undefined {
    if (this.state === 'stopped') return `Rule 8: ${this.#name} called onStoppedLeading again.`;
    if (this.state === 'candidate')
      return `Rule ${method === 'stop' ? 9 : 7}: ${this.#name} called onStoppedLeading, but it was never leading.`;
    const isEarly =
      method === 'tick' && !this.#isReplaced && !this.#isOverdue(this.#settings.clock.now());
    this.state = 'stopped';
    this.#mustRelease = method === 'stop';
    return isEarly
      ? `Rule 7: ${this.#name} stopped leading too soon. ${this.#describeDeadline()}`
      : undefined;
  }

  afterTick({ startTime, requests, hasWritten }: Call): string | undefined {
    if (this.state === 'stopped' || this.#isShutDown) return undefined;
    if (this.#isOverdue(startTime))
      return `Rule 7: ${this.#name} didn't call onStoppedLeading. ${this.#describeDeadline()}`;
    if (!this.#isAttemptDue(startTime)) return undefined;
    if (requests.length === 0)
      return `Rule 6: ${this.#name} made no attempt. ${this.#describePeriod(startTime)}`;
    this.#lastAttempt = startTime;
    if (hasWritten) this.#lastSuccess = startTime;
    if (!hasWritten || this.state === 'leading') return undefined;
    return `Rule 6: ${this.#name}'s attempt succeeded, but it didn't call onStartedLeading.`;
  }

  afterStop({ requests, lastRead, hasWritten }: Call): string | undefined {
    const mustRelease = this.#mustRelease && !this.#isShutDown;
    this.#isShutDown = true;
    if (this.state === 'leading') return `Rule 9: ${this.#name} didn't call onStoppedLeading.`;
    if (hasWritten && !mustRelease)
      return `Rule 10: ${this.#name} wasn't leading when stop() was called, so it should have left the Lease alone.`;
    if (!mustRelease || hasWritten) return undefined;
    if (!requests.includes('get'))
      return `Rule 10: ${this.#name} was leading, but didn't read the Lease to release it.`;
    return lastRead?.spec?.holderIdentity === this.#name
      ? `Rule 10: ${this.#name} is the holder, but didn't release the Lease.`
      : undefined;
  }

  #isOverdue(time: number): boolean {
    return this.state === 'leading' && time >= this.#lastSuccess + this.#settings.renewDeadline;
  }

  #isAttemptDue(time: number): boolean {
    return time >= this.#lastAttempt + this.#settings.retryPeriod;
  }

  #describeDeadline(): string {
    const { clock, renewDeadline } = this.#settings;
    return `By its own clock, its last successful attempt began ${formatSeconds(clock.now() - this.#lastSuccess)} ago, and renewDeadline is ${formatSeconds(renewDeadline)}.`;
  }

  #describePeriod(time: number): string {
    if (!Number.isFinite(this.#lastAttempt)) return 'This was its first tick.';
    return `By its own clock, its previous attempt began ${formatSeconds(time - this.#lastAttempt)} earlier, and retryPeriod is ${formatSeconds(this.#settings.retryPeriod)}.`;
  }
}
