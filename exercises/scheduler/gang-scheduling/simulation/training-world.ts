import { seededRandom } from 'course/kit';
import {
  type Choice,
  createChoice,
  type Frame,
  joinClausesWithAnd,
  joinWithAnd,
  type NodePicture,
  type PartPicture,
  type SimulationRun,
  showCluster,
  t,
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
      t('{nodes} have {count} GPUs each.', { nodes: joinWithAnd(this.#nodes), count: gpusPerNode }),
      t(
        'The jobs {jobs} are submitted together. Each has {workers} workers, and a worker requests {gpus} GPUs.',
        { jobs: joinWithAnd(jobs), workers: workersPerJob, gpus: gpusPerWorker },
      ),
    ];
  }

  step(): void {
    const training = jobs.filter((job) => this.#isTraining(job));
    this.#narration = [...this.#schedule(), ...training.map((job) => this.#train(job))];
    if (this.#narration.length === 0)
      this.#narration = [t('Both jobs have finished. Resubmit them to run them again.')];
  }

  choices(): Choice[] {
    const isFull = this.#nodes.length === maxNodes;
    return [
      createChoice('gangs', t('resubmit as gangs')),
      createChoice('pods', t('resubmit as separate Pods')),
      createChoice('add-node', t('add a node'), isFull && t("There's already room for both jobs.")),
    ];
  }

  choose(id: string): void {
    this.#isDeadlocked = false;
    this.#narration = [id === 'add-node' ? this.#addNode() : this.#resubmit(id === 'gangs')];
  }

  frame(): Frame {
    const note = this.#usesGangs ? t('a whole job or nothing') : t('one Pod at a time');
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
    return t('{node} joins, so the cluster has {count} GPUs.', {
      node: this.#nodes.at(-1)!,
      count: this.#nodes.length * gpusPerNode,
    });
  }

  #resubmit(usesGangs: boolean): string {
    this.#usesGangs = usesGangs;
    this.#bound = new Map();
    this.#epochsDone.clear();
    return usesGangs
      ? t(
          "Both jobs start over with new Pods, and every GPU is free. The scheduler will bind all of a job's workers or none.",
        )
      : t(
          'Both jobs start over with new Pods, and every GPU is free. The scheduler will bind one Pod at a time.',
        );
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
    if (node) return [t('{name} is bound to {node}.', { name, node }), this.#narrateProgress(job)];
    // Workers are identical, so no other pending one fits either.
    this.#isDeadlocked = !jobs.some((each) => this.#isTraining(each));
    return [
      t('No node has enough free GPUs for {name}.', { name }),
      ...(this.#isDeadlocked ? [this.#narrateDeadlock()] : []),
    ];
  }

  #narrateProgress(job: string): string {
    if (this.#isTraining(job)) return t('{job} is training.', { job });
    return t('{job} has {count} of {total} workers.', {
      job,
      count: this.#countBound(job),
      total: workersPerJob,
    });
  }

  #narrateDeadlock(): string {
    const holdings = jobs.map((job) =>
      t('{job} holds {count} GPUs', { job, count: this.#countBound(job) * gpusPerWorker }),
    );
    return t(
      'Deadlock: {holdings}, but each needs {count}. Neither can finish, so neither releases any.',
      { holdings: joinClausesWithAnd(holdings), count: gpusPerJob },
    );
  }

  #scheduleGang(job: string): string {
    const gang = this.#pending.filter((worker) => worker.job === job);
    const trial = place(this.#part, gang, this.#nodes, this.#bound);
    const fitting = trial.size - this.#bound.size;
    if (fitting < gang.length)
      return t(
        "There's room for {count} of {job}'s {total} workers, so the job waits without holding any GPUs.",
        { count: fitting, job, total: gang.length },
      );
    this.#bound = trial;
    return t("All {count} of {job}'s workers fit, so the scheduler binds them together.", {
      count: gang.length,
      job,
    });
  }

  #train(job: string): string {
    this.#epochsDone.set(job, (this.#epochsDone.get(job) ?? 0) + 1);
    if (!this.#hasFinished(job)) return t('{job} is training.', { job });
    this.#bound = new Map([...this.#bound].filter(([worker]) => worker.job !== job));
    return t('{job} finishes and releases its {count} GPUs.', { job, count: gpusPerJob });
  }

  #describeProgress(job: string): string {
    if (this.#hasFinished(job)) return t('job::has finished');
    if (this.#isTraining(job)) return t('job::is training');
    const workers = { count: this.#countBound(job), total: workersPerJob };
    return this.#isDeadlocked
      ? t('is stuck with {count} of {total} workers', workers)
      : t('has {count} of {total} workers', workers);
  }

  #describeJob(name: string): PartPicture {
    return { name, note: this.#describeProgress(name), isWrong: this.#isDeadlocked };
  }

  #describeNode(name: string): NodePicture {
    const workers = listWorkersOn(name, this.#bound);
    return {
      name,
      isReady: true,
      load: { used: workers.length * gpusPerWorker, capacity: gpusPerNode, unit: t('unit::GPUs') },
      pods: workers.map((worker) => ({
        name: worker.name,
        state: 'running',
        note: this.#isTraining(worker.job) ? t('worker::busy') : t('worker::idle'),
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
