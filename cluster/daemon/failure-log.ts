import type { ComponentFailure } from '../kubernetes/live/exchange.ts';
import type { CoreSupervisor } from '../supervisor/core-supervisor.ts';

/** A component failure, formatted for display. */
export interface FailureRecord {
  readonly at: number;
  readonly component: string;
  readonly message: string;
  /** The request that the component was handling. */
  readonly request?: string;
}

const maxRecords = 100;

/**
 * Requests from add-ons are raw data that users can't read, so they're left out of the message.
 * `npx course cluster blame` shows a short one.
 */
const addonQueryPattern = /^a question: /;

/**
 * Records the recent failures of a cluster's components, with the location in the learner's files
 * when it's known.
 */
export class FailureLog {
  #records: FailureRecord[] = [];
  readonly #counts = new Map<string, number>();

  /** Records a failure and returns its one-line message. */
  record(failure: ComponentFailure, core: CoreSupervisor | undefined): string {
    const { at, component, error, request } = failure;
    const location = core?.locate(error);
    // Strip our own error names, which mean nothing to a learner. Names of errors from their code
    // are kept.
    const [firstLine = ''] = error.replace(/^(SubmissionProblem|CoreLost): /, '').split('\n');
    const message = [
      firstLine,
      location && `in ${location.file}, line ${location.line}`,
      request && !addonQueryPattern.test(request) && `(${request})`,
    ]
      .filter(Boolean)
      .join(' ');
    this.#records = [
      ...this.#records,
      { at, component, message, ...(request && { request }) },
    ].slice(-maxRecords);
    this.#counts.set(component, this.countOf(component) + 1);
    return message;
  }

  /** Clears a component's failures after its code has been replaced. */
  clear(component: string): void {
    this.#records = this.#records.filter((each) => each.component !== component);
    this.#counts.delete(component);
  }

  countOf(component: string): number {
    return this.#counts.get(component) ?? 0;
  }

  lastOf(component: string): FailureRecord | undefined {
    return this.#records.findLast((each) => each.component === component);
  }
}
