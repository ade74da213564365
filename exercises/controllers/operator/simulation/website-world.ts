import { type Choice, countNoun, type Frame, type SimulationRun } from '#simulation';
import {
  type Mishap,
  nameObject,
  type OperatorClass,
  OperatorProcess,
  tellAttempt,
  WebsiteCluster,
} from '#small-cluster';
import { createBlog, userChoices } from './user-choices.ts';
import { drawWebsite } from './website-picture.ts';

/** What the simulation needs of the exercise's file. */
export interface OperatorPart {
  readonly WebsiteOperator: OperatorClass;
}

/** Of syncs that write nothing, in one step. */
const mostSyncs = 10;

/** In each step, one program has its turn: the operator, else the garbage collector, else the deployment controller. */
export class WebsiteWorld implements SimulationRun {
  readonly #cluster = new WebsiteCluster();
  readonly #part: OperatorPart;
  #process: OperatorProcess | undefined;
  #mishap: Mishap | undefined;
  #said: string[];

  constructor(part: OperatorPart) {
    this.#part = part;
    this.#said = [createBlog(this.#cluster)];
    this.#start();
  }

  step(): void {
    this.#said = [];
    this.#cluster.clock.advance(10_000);
    this.#runOperator();
    if (this.#said.length === 0) this.#collectGarbage();
    if (this.#said.length === 0) this.#rollOut();
    if (this.#said.length > 0) return;
    this.#said = [
      this.#process
        ? 'The operator has nothing to write.'
        : 'The operator is down, so nothing happens.',
    ];
  }

  choices(): Choice[] {
    const cannotCrash = this.#mishap ? 'A crash is already scheduled.' : undefined;
    return [
      ...userChoices.map(({ id, label, why }) => ({ id, label, why: why(this.#cluster) })),
      { id: 'power', label: `${this.#process ? 'stop' : 'start'} the operator` },
      { id: 'crash', label: 'crash it after its next write', why: cannotCrash },
    ];
  }

  choose(id: string): void {
    const choice = userChoices.find((each) => each.id === id);
    if (choice) this.#said = [choice.act(this.#cluster)];
    else if (id === 'power') this.#switchPower();
    else {
      this.#mishap = 'crash';
      this.#said = ['The operator will crash after its next write.'];
    }
  }

  frame(): Frame {
    return { sentences: this.#said, picture: drawWebsite(this.#cluster, !!this.#process) };
  }

  #switchPower(): void {
    this.#said = [
      this.#process ? 'You stop the operator.' : 'A new operator starts. It remembers nothing.',
    ];
    if (this.#process) this.#process = undefined;
    else this.#start();
  }

  #start(): void {
    this.#process = new OperatorProcess(this.#part.WebsiteOperator, this.#cluster, {
      plan: () => this.#mishap,
      note: (attempt) => this.#said.push(tellAttempt(attempt)),
    });
  }

  #runOperator(): void {
    const process = this.#process;
    if (!process) return;
    process.hear(new Set());
    for (let syncs = 0; syncs < mostSyncs && this.#said.length === 0; syncs++) process.work();
    if (!process.hasCrashed) return;
    this.#process = undefined;
    this.#mishap = undefined;
  }

  #collectGarbage(): void {
    for (const object of this.#cluster.collectGarbage())
      this.#said.push(
        `The garbage collector deletes ${nameObject(object)}, because its owner is gone.`,
      );
  }

  #rollOut(): void {
    for (const deployment of this.#cluster.rollOut()) {
      const pods = countNoun(deployment.status?.availableReplicas ?? 0, 'available Pod');
      this.#said.push(`${nameObject(deployment)} now has ${pods}.`);
    }
  }
}
