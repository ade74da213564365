import { type Choice, type Frame, pluralize, type SimulationRun } from '#simulation';
import {
  describeAttempt,
  formatObject,
  type OperatorClass,
  OperatorProcess,
  WebsiteCluster,
  type WriteFault,
} from '#small-cluster';
import { createBlog, userChoices } from './user-choices.ts';
import { drawWebsite } from './website-picture.ts';

/** The exports of the exercise's module that this simulation uses. */
export interface OperatorPart {
  readonly WebsiteOperator: OperatorClass;
}

/** Limits the syncs per step when they don't write anything. */
const maxSyncsPerStep = 10;

/**
 * Simulates a Website and its operator. In each step, the first component that has work runs: the
 * operator, the garbage collector or the Deployment controller.
 */
export class WebsiteWorld implements SimulationRun {
  readonly #cluster = new WebsiteCluster();
  readonly #part: OperatorPart;
  #process: OperatorProcess | undefined;
  #plannedFault: WriteFault | undefined;
  #narration: string[];

  constructor(part: OperatorPart) {
    this.#part = part;
    this.#narration = [createBlog(this.#cluster)];
    this.#startOperator();
  }

  step(): void {
    this.#narration = [];
    this.#cluster.clock.advance(10_000);
    this.#runOperator();
    if (this.#narration.length === 0) this.#collectGarbage();
    if (this.#narration.length === 0) this.#rollOut();
    if (this.#narration.length > 0) return;
    this.#narration = [
      this.#process
        ? 'The operator has nothing to write.'
        : 'The operator is down, so nothing happens.',
    ];
  }

  choices(): Choice[] {
    const cannotCrash = this.#plannedFault ? 'A crash is already scheduled.' : undefined;
    return [
      ...userChoices.map(({ id, label, disabledReason }) => ({
        id,
        label,
        why: disabledReason(this.#cluster),
      })),
      { id: 'power', label: `${this.#process ? 'stop' : 'start'} the operator` },
      { id: 'crash', label: 'crash it after its next write', why: cannotCrash },
    ];
  }

  choose(id: string): void {
    const choice = userChoices.find((each) => each.id === id);
    if (choice) this.#narration = [choice.apply(this.#cluster)];
    else if (id === 'power') this.#toggleOperator();
    else {
      this.#plannedFault = 'crash';
      this.#narration = ['The operator will crash after its next write.'];
    }
  }

  frame(): Frame {
    return { sentences: this.#narration, ...drawWebsite(this.#cluster, !!this.#process) };
  }

  #toggleOperator(): void {
    this.#narration = [
      this.#process ? 'You stop the operator.' : 'A new operator starts. It remembers nothing.',
    ];
    if (this.#process) this.#process = undefined;
    else this.#startOperator();
  }

  #startOperator(): void {
    this.#process = new OperatorProcess(this.#part.WebsiteOperator, this.#cluster, {
      plan: () => this.#plannedFault,
      note: (attempt) => this.#narration.push(describeAttempt(attempt)),
    });
  }

  #runOperator(): void {
    const process = this.#process;
    if (!process) return;
    process.deliverEvents(new Set());
    for (let syncs = 0; syncs < maxSyncsPerStep && this.#narration.length === 0; syncs++)
      process.work();
    if (!process.hasCrashed) return;
    this.#process = undefined;
    this.#plannedFault = undefined;
  }

  #collectGarbage(): void {
    for (const object of this.#cluster.collectGarbage())
      this.#narration.push(
        `The garbage collector deletes ${formatObject(object)}, because its owner is gone.`,
      );
  }

  #rollOut(): void {
    for (const deployment of this.#cluster.rollOut()) {
      const pods = pluralize(deployment.status?.availableReplicas ?? 0, 'available Pod');
      this.#narration.push(`${formatObject(deployment)} now has ${pods}.`);
    }
  }
}
