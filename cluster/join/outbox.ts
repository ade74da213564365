import { ApiError } from 'course/kit';
import { backOffMs } from './back-off.ts';
import type { FilteredClient } from './filtered-client.ts';
import { NoConsentError } from './request-filter.ts';
import { messages } from './wording.ts';

/** A call that writes an Event or a condition for a Pod. */
export interface Report {
  readonly what: 'event' | 'condition';
  readonly pod: string;
  readonly call: object;
}

interface PendingReport extends Report {
  readonly failures: number;
  readonly dueAt: number;
}

/** With backoff, this many attempts take about a minute. */
const maxAttempts = 7;
/**
 * These statuses mean that the Pod is gone or already bound, so the report is stale. A 409 can also
 * be a conflict with another client.
 */
const staleStatuses = [404, 409];
/** Retrying after one of these statuses would fail the same way. */
const permanentStatuses = [400, 401, 403, 404, 422];

/**
 * Writes Events and conditions, retries transient failures, and prints a message when it gives up.
 */
export class Outbox {
  readonly #client: Pick<FilteredClient, 'call'>;
  readonly #print: (text: string) => void;
  readonly #now: () => number;
  /** Reports waiting for a retry. A newer report for a Pod replaces the pending one. */
  readonly #pending = new Map<string, PendingReport>();

  constructor(client: Pick<FilteredClient, 'call'>, print: (text: string) => void, now = Date.now) {
    this.#client = client;
    this.#print = print;
    this.#now = now;
  }

  /** Sends a report, and queues it for a retry if needed. Never rejects. */
  async send(report: Report, failures = 0): Promise<void> {
    const key = `${report.what} ${report.pod}`;
    this.#pending.delete(key);
    await this.#client.call(report.call).catch((error: Error) => {
      if (error instanceof NoConsentError) return;
      const code = error instanceof ApiError ? error.code : 0;
      const dueAt = this.#now() + backOffMs(failures + 1);
      if (failures + 1 < maxAttempts && !permanentStatuses.includes(code))
        this.#pending.set(key, { ...report, failures: failures + 1, dueAt });
      else if (!staleStatuses.includes(code))
        this.#print(messages.notWritten(report.what, report.pod, error));
    });
  }

  /**
   * Retries one report that's due. Only one per call, so that a slow apiserver doesn't hold up
   * scheduling.
   */
  async retry(): Promise<void> {
    const due = [...this.#pending.values()].find(({ dueAt }) => dueAt <= this.#now());
    if (due) await this.send(due, due.failures);
  }
}
