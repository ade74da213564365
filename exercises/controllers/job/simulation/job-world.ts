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
  countNoun,
  type Frame,
  listNames,
  offer,
  type SimulationRun,
} from '#simulation';
import { SmallCluster, syncKey, WriteLog } from '#small-cluster';
import { tellWrite } from './job-news.ts';
import type { JobPart } from './job-part.ts';
import { jobPicture } from './job-picture.ts';
import { OneWrite } from './one-write.ts';

const stepMs = 2000;
const key = 'default/sum';

/** The Job `sum`, its controller, and the machine on which its Pods run. */
export class JobWorld implements SimulationRun {
  readonly #part: JobPart;
  readonly #random: Random;
  readonly #cluster = new SmallCluster();
  readonly #log = new WriteLog(this.#cluster.server, () => this.#cluster.server.revision);
  readonly #gate = new OneWrite(this.#log.clientOf('controller'));
  readonly #queue = this.#cluster.queue();
  #controller: Controller;
  /** By uid, also of Pods that are gone. */
  readonly #names = new Map<string, string>();
  /** By uid: the steps until a Pod ends. */
  readonly #left = new Map<string, number>();
  #said = ['The Job sum needs 5 Pods to succeed, and can run 2 at a time.'];

  constructor(part: JobPart, seed: number) {
    this.#part = part;
    this.#random = seededRandom(seed);
    this.#controller = this.#startController();
    this.#createJob();
  }

  step(): void {
    this.#said = [...this.#workOnPods(), ...this.#sync()];
    this.#cluster.clock.advance(stepMs);
  }

  choices(): Choice[] {
    const running = this.#pods.some(isRunning);
    const ended = this.#pods.some((pod) => !isRunning(pod) && !pod.metadata.deletionTimestamp);
    const isOver = this.#isOver;
    return [
      offer('delete', 'delete all finished Pods', ended ? '' : 'There are none.'),
      offer('crash', 'crash the controller'),
      offer('fail', 'make a Pod fail', running ? '' : 'No Pod is running.'),
      this.#job.spec?.suspend
        ? offer('resume', 'resume the Job')
        : offer('suspend', 'suspend the Job', isOver ? 'The Job has finished.' : ''),
      offer('again', 'rerun the Job', isOver ? '' : "The Job hasn't finished yet."),
    ];
  }

  choose(id: string): void {
    this.#said = this.#interfere(id);
  }

  frame(): Frame {
    const scene = { job: this.#job, pods: this.#pods, nameOf: this.#nameOf };
    return { sentences: this.#said, picture: jobPicture(scene) };
  }

  get #job(): Stored<Job> {
    return this.#cluster.server.get('jobs', 'default', 'sum');
  }

  get #pods(): Stored<Pod>[] {
    return this.#cluster.server.list('pods').items;
  }

  get #isOver(): boolean {
    const isEnd = (type: string) => type === 'Complete' || type === 'Failed';
    return this.#job.status?.conditions?.some(({ type }) => isEnd(type)) ?? false;
  }

  readonly #nameOf = (uid: string) => this.#names.get(uid) ?? uid;

  #startController(): Controller {
    const { clock } = this.#cluster;
    const { client } = this.#gate;
    return new this.#part.JobController({ client, clock, events: { event: () => {} } });
  }

  #createJob(): void {
    const spec = { restartPolicy: 'Never', containers: [{ name: 'sum', image: 'busybox' }] };
    this.#cluster.server.create('jobs', {
      metadata: { name: 'sum' },
      spec: { completions: 5, parallelism: 2, backoffLimit: 3, template: { spec } },
    });
  }

  /** What the kubelet does: Pods start, work for a while and end, and those that are deleted stop. */
  #workOnPods(): string[] {
    const { server } = this.#cluster;
    return this.#pods.flatMap((pod) => {
      const { name, uid, deletionTimestamp } = pod.metadata;
      this.#names.set(uid, name);
      if (deletionTimestamp) {
        server.delete('pods', 'default', name, { gracePeriodSeconds: 0 });
        return [];
      }
      const left = (this.#left.get(uid) ?? 3 + this.#random.intn(3)) - 1;
      this.#left.set(uid, left);
      if (pod.status?.phase === 'Pending' || !pod.status?.phase) this.#report(pod, 'Running');
      if (left > 0 || !isRunning(pod)) return [];
      return this.#end(pod, this.#random.intn(4) === 0 ? 'Failed' : 'Succeeded');
    });
  }

  #end(pod: Stored<Pod>, phase: 'Succeeded' | 'Failed'): string[] {
    this.#report(pod, phase);
    return [`Pod ${pod.metadata.name} has ${phase.toLowerCase()}.`];
  }

  #report(pod: Stored<Pod>, phase: string): void {
    const finishedAt = formatTime(this.#cluster.clock.now());
    const state =
      phase === 'Running' ? { running: {} } : { terminated: { exitCode: 0, finishedAt } };
    const container = { name: 'sum', image: 'busybox', imageID: '', ready: false, restartCount: 0 };
    const status = { phase, containerStatuses: [{ ...container, state }] };
    this.#cluster.server.updateStatus('pods', { ...pod, status });
  }

  #sync(): string[] {
    this.#gate.allowNext();
    syncKey(this.#controller, this.#queue, key);
    const told = this.#log.takeWrites().flatMap((write) => {
      if (write.resource === 'pods' && write.after)
        this.#names.set(write.after.metadata?.uid ?? '', write.after.metadata?.name ?? '');
      return tellWrite(write, this.#nameOf);
    });
    return told.length > 0 ? told : [this.#tellRest()];
  }

  #tellRest(): string {
    const running = this.#pods.filter(isRunning).length;
    if (this.#isOver) return 'The Job has finished, so the controller has nothing to do.';
    if (this.#job.spec?.suspend) return 'The Job is suspended, so the controller creates no Pods.';
    if (running > 0)
      return `The controller has nothing to write. ${countNoun(running, 'Pod')} ${running === 1 ? 'is running' : 'are running'}.`;
    return 'The last Pod failed, so the controller waits before creating another.';
  }

  #interfere(id: string): string[] {
    const { server } = this.#cluster;
    switch (id) {
      case 'delete':
        return this.#deleteEnded();
      case 'crash':
        this.#controller = this.#startController();
        return [
          "The controller crashes. A new one starts, knowing only what's stored in the apiserver.",
        ];
      case 'fail':
        return this.#end(this.#pods.find(isRunning)!, 'Failed');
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

  #deleteEnded(): string[] {
    const ended = this.#pods.filter((pod) => !isRunning(pod) && !pod.metadata.deletionTimestamp);
    for (const { metadata } of ended)
      this.#cluster.server.delete('pods', 'default', metadata.name, { gracePeriodSeconds: 0 });
    const held = this.#pods.filter(({ metadata }) => metadata.deletionTimestamp);
    const names = (pods: readonly Stored<Pod>[]) =>
      listNames(pods.map(({ metadata }) => metadata.name));
    return [
      `You delete ${names(ended)}.`,
      held.length === 0
        ? "They're gone."
        : `The apiserver keeps ${names(held)} because of the finalizer.`,
    ];
  }
}

function isRunning({ metadata, status }: Pod): boolean {
  const isOver = status?.phase === 'Succeeded' || status?.phase === 'Failed';
  return !isOver && !metadata?.deletionTimestamp;
}
