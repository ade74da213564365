import {
  type Controller,
  formatTime,
  type Job,
  type Pod,
  type Random,
  type Stored,
  seededRandom,
} from 'course/kit';
import {
  type Choice,
  createChoice,
  type Frame,
  joinWithAnd,
  plural,
  type SimulationRun,
  t,
} from '#simulation';
import { SmallCluster, syncKey, WriteLog } from '#small-cluster';
import { describeWrite } from './describe-write.ts';
import { drawJob, jobCard } from './job-picture.ts';
import { WriteLimiter } from './write-limiter.ts';

/** The exercise's module. */
export type JobPart = typeof import('#exercise/controllers/job');

const stepMs = 2000;
const key = 'default/sum';

/**
 * Simulates the Job `sum`, its controller and the kubelet that runs its Pods. In each step, the
 * kubelet advances the Pods and the controller syncs once. The controller is limited to one write
 * per step, so the user can crash it between any two writes.
 */
export class JobWorld implements SimulationRun {
  readonly #part: JobPart;
  readonly #random: Random;
  readonly #cluster = new SmallCluster();
  readonly #log = new WriteLog(this.#cluster.server, () => this.#cluster.server.revision);
  readonly #writeLimiter = new WriteLimiter(this.#log.clientOf('controller'));
  readonly #queue = this.#cluster.queue();
  #controller: Controller;
  /** Pod names by uid, including deleted Pods. */
  readonly #names = new Map<string, string>();
  /** The number of steps until each Pod finishes, by uid. */
  readonly #stepsLeft = new Map<string, number>();
  #narration = [t('The Job sum needs 5 Pods to succeed, and can run 2 at a time.')];

  constructor(part: JobPart, seed: number) {
    this.#part = part;
    this.#random = seededRandom(seed);
    this.#controller = this.#startController();
    this.#createJob();
  }

  step(): void {
    this.#narration = [...this.#runKubelet(), ...this.#sync()];
    this.#cluster.clock.advance(stepMs);
  }

  choices(): Choice[] {
    const running = this.#pods.find(isRunning)?.metadata.name;
    const hasFinishedPods = this.#pods.some(
      (pod) => !isRunning(pod) && !pod.metadata.deletionTimestamp,
    );
    const isFinished = this.#isFinished;
    const jobChoices = [
      this.#job.spec?.suspend
        ? createChoice('resume', t('resume the Job'))
        : createChoice('suspend', t('suspend the Job'), isFinished && t('The Job has finished.')),
      createChoice('again', t('rerun the Job'), !isFinished && t("The Job hasn't finished yet.")),
    ];
    return [
      createChoice(
        'delete',
        t('delete all finished Pods'),
        !hasFinishedPods && t('job::There are none.'),
      ),
      createChoice('crash', t('crash the controller')),
      createChoice('fail', t('make a Pod fail'), !running && t('No Pod is running.'), running),
      ...jobChoices.map((choice) => ({ ...choice, target: jobCard })),
    ];
  }

  choose(id: string): void {
    this.#narration = this.#applyChoice(id);
  }

  frame(): Frame {
    const snapshot = { job: this.#job, pods: this.#pods, nameOf: this.#nameOf };
    return { sentences: this.#narration, ...drawJob(snapshot) };
  }

  get #job(): Stored<Job> {
    return this.#cluster.server.get('jobs', 'default', 'sum');
  }

  get #pods(): Stored<Pod>[] {
    return this.#cluster.server.list('pods').items;
  }

  get #isFinished(): boolean {
    const isTerminal = (type: string) => type === 'Complete' || type === 'Failed';
    return this.#job.status?.conditions?.some(({ type }) => isTerminal(type)) ?? false;
  }

  readonly #nameOf = (uid: string) => this.#names.get(uid) ?? uid;

  #startController(): Controller {
    const { clock } = this.#cluster;
    const { client } = this.#writeLimiter;
    return new this.#part.JobController({ client, clock, events: { event: () => {} } });
  }

  #createJob(): void {
    const spec = { restartPolicy: 'Never', containers: [{ name: 'sum', image: 'busybox' }] };
    this.#cluster.server.create('jobs', {
      metadata: { name: 'sum' },
      spec: { completions: 5, parallelism: 2, backoffLimit: 3, template: { spec } },
    });
  }

  /** Acts as the kubelet: Pods start, run for a while and finish, and deleted Pods stop. */
  #runKubelet(): string[] {
    const { server } = this.#cluster;
    return this.#pods.flatMap((pod) => {
      const { name, uid, deletionTimestamp } = pod.metadata;
      this.#names.set(uid, name);
      if (deletionTimestamp) {
        server.delete('pods', 'default', name, { gracePeriodSeconds: 0 });
        return [];
      }
      const stepsLeft = (this.#stepsLeft.get(uid) ?? 3 + this.#random.intn(3)) - 1;
      this.#stepsLeft.set(uid, stepsLeft);
      if (pod.status?.phase === 'Pending' || !pod.status?.phase) this.#setPhase(pod, 'Running');
      if (stepsLeft > 0 || !isRunning(pod)) return [];
      return this.#finishPod(pod, this.#random.intn(4) === 0 ? 'Failed' : 'Succeeded');
    });
  }

  #finishPod(pod: Stored<Pod>, phase: 'Succeeded' | 'Failed'): string[] {
    this.#setPhase(pod, phase);
    const { name } = pod.metadata;
    return phase === 'Succeeded'
      ? [t('Pod {name} has succeeded.', { name })]
      : [t('Pod {name} has failed.', { name })];
  }

  #setPhase(pod: Stored<Pod>, phase: string): void {
    const finishedAt = formatTime(this.#cluster.clock.now());
    const state =
      phase === 'Running' ? { running: {} } : { terminated: { exitCode: 0, finishedAt } };
    const container = { name: 'sum', image: 'busybox', imageID: '', ready: false, restartCount: 0 };
    const status = { phase, containerStatuses: [{ ...container, state }] };
    this.#cluster.server.updateStatus('pods', { ...pod, status });
  }

  #sync(): string[] {
    this.#writeLimiter.allowNext();
    syncKey(this.#controller, this.#queue, key);
    const messages = this.#log.takeWrites().flatMap((write) => {
      if (write.resource === 'pods' && write.after)
        this.#names.set(write.after.metadata?.uid ?? '', write.after.metadata?.name ?? '');
      return describeWrite(write, this.#nameOf);
    });
    return messages.length > 0 ? messages : [this.#describeIdle()];
  }

  #describeIdle(): string {
    const running = this.#pods.filter(isRunning).length;
    if (this.#isFinished) return t('The Job has finished, so the controller has nothing to do.');
    if (this.#job.spec?.suspend)
      return t('The Job is suspended, so the controller creates no Pods.');
    if (running > 0)
      return plural(
        'The controller has nothing to write. {count} Pod is running.',
        'The controller has nothing to write. {count} Pods are running.',
        running,
      );
    return t('The last Pod failed, so the controller waits before creating another.');
  }

  #applyChoice(id: string): string[] {
    const { server } = this.#cluster;
    switch (id) {
      case 'delete':
        return this.#deleteFinished();
      case 'crash':
        this.#controller = this.#startController();
        return [
          t(
            "The controller crashes. A new one starts, knowing only what's stored in the apiserver.",
          ),
        ];
      case 'fail':
        return this.#finishPod(this.#pods.find(isRunning)!, 'Failed');
      case 'again':
        for (const { metadata } of this.#pods)
          server.delete('pods', 'default', metadata.name, { gracePeriodSeconds: 0 });
        server.delete('jobs', 'default', 'sum');
        this.#createJob();
        return [t('You delete the Job and its Pods, then recreate it.')];
      default:
        server.patch('jobs', 'default', 'sum', {
          type: 'merge',
          patch: { spec: { suspend: id === 'suspend' } },
        });
        return [id === 'suspend' ? t('You suspend the Job.') : t('You resume the Job.')];
    }
  }

  #deleteFinished(): string[] {
    const finished = this.#pods.filter((pod) => !isRunning(pod) && !pod.metadata.deletionTimestamp);
    for (const { metadata } of finished)
      this.#cluster.server.delete('pods', 'default', metadata.name, { gracePeriodSeconds: 0 });
    const held = this.#pods.filter(({ metadata }) => metadata.deletionTimestamp);
    const formatNames = (pods: readonly Stored<Pod>[]) =>
      joinWithAnd(pods.map(({ metadata }) => metadata.name));
    return [
      t('object::You delete {name}.', { name: formatNames(finished) }),
      held.length === 0
        ? t("job::They're gone.")
        : t('The apiserver keeps {pods} because of the finalizer.', { pods: formatNames(held) }),
    ];
  }
}

function isRunning({ metadata, status }: Pod): boolean {
  const isFinished = status?.phase === 'Succeeded' || status?.phase === 'Failed';
  return !isFinished && !metadata?.deletionTimestamp;
}
