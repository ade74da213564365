import { ApiError } from 'course/kit';
import { backOffMs } from './back-off.ts';
import type { FilteredClient } from './filtered-client.ts';
import { NoConsentError } from './request-filter.ts';
import { says } from './wording.ts';

/** An event or a condition of a Pod, as a call for the fence. */
export interface Report {
  readonly what: 'event' | 'condition';
  readonly pod: string;
  readonly call: object;
}

interface Waiting extends Report {
  readonly failures: number;
  readonly dueAt: number;
}

/** With the pauses between them, a minute. */
const mostTries = 7;
/** After these refusals, the Pod is gone or has a node, so the report is out of date. A 409 can also mean a write of another client. */
const outdated = [404, 409];
/** The apiserver would refuse the same call again. */
const lasting = [400, 401, 403, 404, 422];

/** Writes events and conditions. It tries again if that can help, and tells what it gives up. */
export class Outbox {
  readonly #client: Pick<FilteredClient, 'call'>;
  readonly #print: (text: string) => void;
  readonly #now: () => number;
  /** A newer report about a Pod takes the place of the one that waits. */
  readonly #waiting = new Map<string, Waiting>();

  constructor(client: Pick<FilteredClient, 'call'>, print: (text: string) => void, now = Date.now) {
    this.#client = client;
    this.#print = print;
    this.#now = now;
  }

  /** Never rejects. */
  async send(report: Report, failures = 0): Promise<void> {
    const key = `${report.what} ${report.pod}`;
    this.#waiting.delete(key);
    await this.#client.call(report.call).catch((error: Error) => {
      if (error instanceof NoConsentError) return;
      const code = error instanceof ApiError ? error.code : 0;
      const dueAt = this.#now() + backOffMs(failures + 1);
      if (failures + 1 < mostTries && !lasting.includes(code))
        this.#waiting.set(key, { ...report, failures: failures + 1, dueAt });
      else if (!outdated.includes(code))
        this.#print(says.notWritten(report.what, report.pod, error));
    });
  }

  /** Sends one report again whose pause is over. Only one, so that Pods do not wait long for a slow apiserver. */
  async retry(): Promise<void> {
    const due = [...this.#waiting.values()].find(({ dueAt }) => dueAt <= this.#now());
    if (due) await this.send(due, due.failures);
  }
}
