import type { ComponentFailure } from '../kubernetes/live/exchange.ts';
import type { CoreSupervisor } from '../supervisor/core-supervisor.ts';

/** A fault as people read it. */
export interface ToldFault {
  readonly at: number;
  readonly component: string;
  readonly message: string;
  /** What was asked of it. */
  readonly request?: string;
}

const most = 100;

/** What an add-on asks is data that people cannot read. `npx course cluster blame` shows them a short one. */
const isQuestion = /^a question: /;

/** What the parts of a cluster did wrong, with the place in the learner's own files where there is one. */
export class Faults {
  #all: ToldFault[] = [];
  readonly #counts = new Map<string, number>();

  /** Gives it in a sentence. */
  note(fault: ComponentFailure, core: CoreSupervisor | undefined): string {
    const { at, component, error, request } = fault;
    const place = core?.locate(error);
    // A name of ours tells a learner nothing; that of an error which their code throws does.
    const [said = ''] = error.replace(/^(SubmissionProblem|CoreLost): /, '').split('\n');
    const message = [
      said,
      place && `in ${place.file}, line ${place.line}`,
      request && !isQuestion.test(request) && `(${request})`,
    ]
      .filter(Boolean)
      .join(' ');
    this.#all = [...this.#all, { at, component, message, ...(request && { request }) }].slice(
      -most,
    );
    this.#counts.set(component, this.countOf(component) + 1);
    return message;
  }

  /** The component has got another part: what was, no longer counts. */
  forget(component: string): void {
    this.#all = this.#all.filter((each) => each.component !== component);
    this.#counts.delete(component);
  }

  countOf(component: string): number {
    return this.#counts.get(component) ?? 0;
  }

  lastOf(component: string): ToldFault | undefined {
    return this.#all.findLast((each) => each.component === component);
  }
}
