import type { ComponentFailure } from '../kubernetes/live/exchange.ts';
import type { CoreSupervisor } from '../supervisor/core-supervisor.ts';

/** A component's most recent failure, and how many it has had. */
interface FailureRecord {
  readonly message: string;
  readonly count: number;
}

/**
 * Requests from add-ons are raw data that users can't read, so they're left out of the message.
 * `npx course cluster blame` shows a short one.
 */
const addonQueryPattern = /^a question: /;

/**
 * Records the last failure of each of a cluster's components, with the location in the learner's
 * files when it's known.
 */
export class FailureLog {
  readonly #records = new Map<string, FailureRecord>();

  /** Records a failure and returns its one-line message. */
  record(failure: ComponentFailure, core: CoreSupervisor | undefined): string {
    const { component, error, request } = failure;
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
    this.#records.set(component, { message, count: this.countOf(component) + 1 });
    return message;
  }

  /** Clears a component's failures after its code has been replaced. */
  clear(component: string): void {
    this.#records.delete(component);
  }

  countOf(component: string): number {
    return this.lastOf(component)?.count ?? 0;
  }

  lastOf(component: string): FailureRecord | undefined {
    return this.#records.get(component);
  }
}
