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
  formatList,
  pluralize,
  type SimulationRun,
} from '#simulation';
import { SmallCluster, syncKey, WriteLog } from '#small-cluster';
import { describeWrite } from './describe-write.ts';
import type { JobPart } from './job-part.ts';
import { drawJob } from './job-picture.ts';
import { WriteLimiter } from './write-limiter.ts';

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
  #narration = ['The Job sum needs 5 Pods to succeed, and can run 2 at a time.'];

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
    const hasRunningPods = this.#pods.some(isRunning);
    const hasFinishedPods = this.#pods.some(
      (pod) => !isRunning(pod) && !pod.metadata.deletionTimestamp,
    );
    const isFinished = this.#isFinished;
    return [
      createChoice('delete', 'delete all finished Pods', hasFinishedPods ? '' : 'There are none.'),
      createChoice('crash', 'crash the controller'),
      createChoice('fail', 'make a Pod fail', hasRunningPods ? '' : 'No Pod is running.'),
      this.#job.spec?.suspend
        ? createChoice('resume', 'resume the Job')
        : createChoice('suspend', 'suspend the Job', isFinished ? 'The Job has finished.' : ''),
      createChoice('again', 'rerun the Job', isFinished ? '' : "The Job hasn't finished yet."),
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
    return [`Pod ${pod.metadata.name} has ${phase.toLowerCase()}.`];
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
    if (this.#isFinished) return 'The Job has finished, so the controller has nothing to do.';
    if (this.#job.spec?.suspend) return 'The Job is suspended, so the controller creates no Pods.';
    if (running > 0)
      return `The controller has nothing to write. ${pluralize(running, 'Pod')} ${running === 1 ? 'is running' : 'are running'}.`;
    return 'The last Pod failed, so the controller waits before creating another.';
  }

  #applyChoice(id: string): string[] {
    const { server } = this.#cluster;
    switch (id) {
      case 'delete':
        return this.#deleteFinished();
      case 'crash':
        this.#controller = this.#startController();
        return [
          "The controller crashes. A new one starts, knowing only what's stored in the apiserver.",
        ];
      case 'fail':
        return this.#finishPod(this.#pods.find(isRunning)!, 'Failed');
      case 'again':
        for (const { metadata } of this.#pods)
          server.delete('pods', 'default', metadata.name, { gracePeriodSeconds: 0 });
        server.delete('jobs', 'default', 'sum');
        this.#createJob();
        return ['You delete the Job and its Pods, then recreate it.'];
      default:
        server.patch('jobs', 'default', 'sum', {
          type: 'merge',
          patch: { spec: { suspend: id === 'suspend' } },
        });
        return [`You ${id} the Job.`];
    }
  }

  #deleteFinished(): string[] {
    const finished = this.#pods.filter((pod) => !isRunning(pod) && !pod.metadata.deletionTimestamp);
    for (const { metadata } of finished)
      this.#cluster.server.delete('pods', 'default', metadata.name, { gracePeriodSeconds: 0 });
    const held = this.#pods.filter(({ metadata }) => metadata.deletionTimestamp);
    const formatNames = (pods: readonly Stored<Pod>[]) =>
      formatList(pods.map(({ metadata }) => metadata.name));
    return [
      `You delete ${formatNames(finished)}.`,
      held.length === 0
        ? "They're gone."
        : `The apiserver keeps ${formatNames(held)} because of the finalizer.`,
    ];
  }
}

function isRunning({ metadata, status }: Pod): boolean {
  const isFinished = status?.phase === 'Succeeded' || status?.phase === 'Failed';
  return !isFinished && !metadata?.deletionTimestamp;
}
