import { type Choice, type Frame, plural, type SimulationRun, t } from '#simulation';
import {
  describeAttempt,
  formatObject,
  OperatorProcess,
  WebsiteCluster,
  type WriteFault,
} from '#small-cluster';
import { createBlog, userChoices } from './user-choices.ts';
import { drawWebsite } from './website-picture.ts';

/** The exercise's module. */
export type OperatorPart = typeof import('#exercise/controllers/operator');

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
        ? t('The operator has nothing to write.')
        : t('The operator is down, so nothing happens.'),
    ];
  }

  choices(): Choice[] {
    const cannotCrash = this.#plannedFault ? t('A crash is already scheduled.') : undefined;
    const operatorRow = t('operator::operator');
    return [
      ...userChoices.map(({ id, label, target, disabledReason }) => ({
        id,
        label: t(label),
        why: disabledReason(this.#cluster),
        target,
      })),
      {
        id: 'power',
        label: this.#process ? t('stop the operator') : t('start the operator'),
        target: operatorRow,
      },
      {
        id: 'crash',
        label: t('crash it after its next write'),
        why: cannotCrash,
        target: operatorRow,
      },
    ];
  }

  choose(id: string): void {
    const choice = userChoices.find((each) => each.id === id);
    if (choice) this.#narration = [choice.apply(this.#cluster)];
    else if (id === 'power') this.#toggleOperator();
    else {
      this.#plannedFault = 'crash';
      this.#narration = [t('The operator will crash after its next write.')];
    }
  }

  frame(): Frame {
    return { sentences: this.#narration, ...drawWebsite(this.#cluster, !!this.#process) };
  }

  #toggleOperator(): void {
    this.#narration = [
      this.#process
        ? t('You stop the operator.')
        : t('A new operator starts. It remembers nothing.'),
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
        t('The garbage collector deletes {object}, because its owner is gone.', {
          object: formatObject(object),
        }),
      );
  }

  #rollOut(): void {
    for (const deployment of this.#cluster.rollOut()) {
      const count = deployment.status?.availableReplicas ?? 0;
      this.#narration.push(
        plural(
          '{object} now has {count} available Pod.',
          '{object} now has {count} available Pods.',
          count,
          { object: formatObject(deployment) },
        ),
      );
    }
  }
}
