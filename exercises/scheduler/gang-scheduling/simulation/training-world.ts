import { seededRandom } from 'course/kit';
import {
  type Choice,
  createChoice,
  type Frame,
  formatList,
  type NodePicture,
  type PartPicture,
  type SimulationRun,
  showCluster,
} from '#simulation';
import {
  type FitPart,
  gpusPerNode,
  gpusPerWorker,
  listWorkersOn,
  type Placement,
  place,
  type Worker,
} from './placement.ts';

const jobs = ['llm', 'ocr'];
const workersPerJob = 4;
const gpusPerJob = workersPerJob * gpusPerWorker;
const epochs = 2;
/** Enough for both jobs at once. */
const maxNodes = (jobs.length * gpusPerJob) / gpusPerNode;

/** A cluster that schedules two training jobs, either one Pod or one whole job per step. */
export class TrainingWorld implements SimulationRun {
  readonly #part: FitPart;
  /** In the order of the scheduler's queue. */
  readonly #workers: readonly Worker[];
  readonly #nodes = ['node-1', 'node-2'];
  readonly #epochsDone = new Map<string, number>();
  #bound: Placement = new Map();
  #usesGangs = false;
  #isDeadlocked = false;
  #narration: string[];

  constructor(part: FitPart, seed: number) {
    this.#part = part;
    this.#workers = interleaveWorkers(seed);
    this.#narration = [
      `${formatList(this.#nodes)} have ${gpusPerNode} GPUs each.`,
      `The jobs ${formatList(jobs)} are submitted together. Each has ${workersPerJob} workers, and a worker requests ${gpusPerWorker} GPUs.`,
    ];
  }

  step(): void {
    const training = jobs.filter((job) => this.#isTraining(job));
    this.#narration = [...this.#schedule(), ...training.map((job) => this.#train(job))];
    if (this.#narration.length === 0)
      this.#narration = ['Both jobs have finished. Resubmit them to run them again.'];
  }

  choices(): Choice[] {
    const isFull = this.#nodes.length === maxNodes;
    return [
      createChoice('gangs', 'resubmit as gangs'),
      createChoice('pods', 'resubmit as separate Pods'),
      createChoice('add-node', 'add a node', isFull && "There's already room for both jobs."),
    ];
  }

  choose(id: string): void {
    this.#isDeadlocked = false;
    this.#narration = [id === 'add-node' ? this.#addNode() : this.#resubmit(id === 'gangs')];
  }

  frame(): Frame {
    const note = this.#usesGangs ? 'a whole job or nothing' : 'one Pod at a time';
    return {
      sentences: this.#narration,
      ...showCluster({
        parts: [{ name: 'scheduler', note }, ...jobs.map((job) => this.#describeJob(job))],
        nodes: this.#nodes.map((node) => this.#describeNode(node)),
        waiting: this.#pending.map(({ name }) => ({ name, state: 'waiting' })),
      }),
    };
  }

  #addNode(): string {
    this.#nodes.push(`node-${this.#nodes.length + 1}`);
    return `${this.#nodes.at(-1)} joins, so the cluster has ${this.#nodes.length * gpusPerNode} GPUs.`;
  }

  #resubmit(usesGangs: boolean): string {
    this.#usesGangs = usesGangs;
    this.#bound = new Map();
    this.#epochsDone.clear();
    const policy = usesGangs ? "all of a job's workers or none" : 'one Pod at a time';
    return `Both jobs start over with new Pods, and every GPU is free. The scheduler will bind ${policy}.`;
  }

  #schedule(): string[] {
    const [next] = this.#pending;
    if (!next) return [];
    return this.#usesGangs ? [this.#scheduleGang(next.job)] : this.#schedulePod(next);
  }

  #schedulePod(worker: Worker): string[] {
    const { name, job } = worker;
    this.#bound = place(this.#part, [worker], this.#nodes, this.#bound);
    const node = this.#bound.get(worker);
    if (node) return [`${name} is bound to ${node}.`, `${job} ${this.#describeProgress(job)}.`];
    // Workers are identical, so no other pending one fits either.
    this.#isDeadlocked = !jobs.some((each) => this.#isTraining(each));
    const held = jobs.map((each) => `${each} holds ${this.#countBound(each) * gpusPerWorker} GPUs`);
    const deadlock = `Deadlock: ${formatList(held)}, but each needs ${gpusPerJob}. Neither can finish, so neither releases any.`;
    return [`No node has enough free GPUs for ${name}.`, ...(this.#isDeadlocked ? [deadlock] : [])];
  }

  #scheduleGang(job: string): string {
    const gang = this.#pending.filter((worker) => worker.job === job);
    const trial = place(this.#part, gang, this.#nodes, this.#bound);
    const fitting = trial.size - this.#bound.size;
    if (fitting < gang.length)
      return `There's room for ${fitting} of ${job}'s ${gang.length} workers, so the job waits without holding any GPUs.`;
    this.#bound = trial;
    return `All ${gang.length} of ${job}'s workers fit, so the scheduler binds them together.`;
  }

  #train(job: string): string {
    this.#epochsDone.set(job, (this.#epochsDone.get(job) ?? 0) + 1);
    if (!this.#hasFinished(job)) return `${job} is training.`;
    this.#bound = new Map([...this.#bound].filter(([worker]) => worker.job !== job));
    return `${job} finishes and releases its ${gpusPerJob} GPUs.`;
  }

  #describeProgress(job: string): string {
    if (this.#hasFinished(job)) return 'has finished';
    if (this.#isTraining(job)) return 'is training';
    const verb = this.#isDeadlocked ? 'is stuck with' : 'has';
    return `${verb} ${this.#countBound(job)} of ${workersPerJob} workers`;
  }

  #describeJob(name: string): PartPicture {
    return { name, note: this.#describeProgress(name), isWrong: this.#isDeadlocked };
  }

  #describeNode(name: string): NodePicture {
    const workers = listWorkersOn(name, this.#bound);
    return {
      name,
      isReady: true,
      load: { used: workers.length * gpusPerWorker, capacity: gpusPerNode, unit: 'GPUs' },
      pods: workers.map((worker) => ({
        name: worker.name,
        state: 'running',
        note: this.#isTraining(worker.job) ? 'busy' : 'idle',
      })),
    };
  }

  get #pending(): Worker[] {
    return this.#workers.filter((each) => !this.#bound.has(each) && !this.#hasFinished(each.job));
  }

  #countBound(job: string): number {
    return [...this.#bound.keys()].filter((worker) => worker.job === job).length;
  }

  #isTraining(job: string): boolean {
    return this.#countBound(job) === workersPerJob;
  }

  #hasFinished(job: string): boolean {
    return this.#epochsDone.get(job) === epochs;
  }
}

/** Both jobs create Pods at the same rate. The seed decides which one is ahead in each round. */
function interleaveWorkers(seed: number): Worker[] {
  const random = seededRandom(seed);
  return Array.from({ length: workersPerJob }).flatMap((_, index) => {
    const order = random.intn(2) === 0 ? jobs : jobs.toReversed();
    return order.map((job) => ({ name: `${job}-${index}`, job }));
  });
}
