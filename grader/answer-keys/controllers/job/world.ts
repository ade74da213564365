import {
  ApiError,
  type Client,
  type Clock,
  type Controller,
  controllerOf,
  type EventRecorder,
  type Job,
  keyOf,
  type Pod,
  type Stored,
  type SyncResult,
} from 'course/kit';
import { attachCalls, attachTrace, FakeCluster, runBeside, type Write } from '#suite';
import { SyncLog, tellWrite } from './sync-log.ts';

interface Given {
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
}

export type MakeController = new (given: Given) => Controller;

/** A clock that runs beside the controller and is set with each sync, because each call to the suite costs time. */
function makeClock(first: number) {
  let time = first;
  const syncAt = (ms: number, controller: Controller, key: string): SyncResult => {
    time = ms;
    return controller.sync(key);
  };
  return [{ now: () => time }, syncAt] as const;
}

/** A cluster with the controller and the Job `sum`. */
export class World {
  readonly cluster = new FakeCluster();
  readonly queue = this.cluster.queue();
  readonly #make: MakeController;
  #controller: Controller;
  readonly #log = new SyncLog();
  readonly #writes: Write[] = [];

  constructor(make: MakeController, job: Job, pods: readonly Pod[] = []) {
    this.#make = make;
    const { server } = this.cluster;
    server.place('jobs', job);
    for (const each of pods) server.place('pods', each);
    this.#controller = this.#start();
    this.#wake();
    attachCalls(() => this.#log.texts());
    attachTrace(() => this.#log.texts().flatMap((text) => text.split('\n')));
  }

  #start(): Controller {
    const { client, clock, events } = this.cluster;
    const [near, syncAt] = runBeside(this.#make, makeClock, clock.now());
    const controller = new this.#make({ client, clock: near, events });
    return { sync: (key) => this.#note(() => syncAt(clock.now(), controller, key)) };
  }

  #note<Result>(sync: () => Result): Result {
    let thrown: unknown;
    try {
      return sync();
    } catch (error) {
      thrown = error;
      throw error;
    } finally {
      const writes = this.cluster.takeWrites();
      this.#writes.push(...writes);
      this.#log.note(writes, thrown);
    }
  }

  /** The controller crashes, and another one takes its place. */
  restart(): void {
    this.#controller = this.#start();
  }

  #wake(): void {
    const jobs = this.cluster.informer('jobs');
    const pods = this.cluster.informer('pods');
    const wake = (pod: Stored<Pod>) =>
      this.queue.add(`${pod.metadata.namespace}/${controllerOf(pod)?.name}`);
    jobs.addEventHandler({
      onAdd: (job) => this.queue.add(keyOf(job)),
      onUpdate: (_, job) => this.queue.add(keyOf(job)),
    });
    pods.addEventHandler({
      onAdd: wake,
      onUpdate: (_, pod) => wake(pod),
      onDelete: (gone) => wake('lastKnown' in gone ? gone.lastKnown : gone),
    });
  }

  /** One look at the Job. Gives the code of the refusal that it ended with. */
  sync(): number | undefined {
    try {
      this.#controller.sync('default/sum');
      return undefined;
    } catch (error) {
      if (error instanceof ApiError) return error.code;
      throw error;
    }
  }

  /** Lets the controller work until nothing is left to do, then time pass. */
  pass(seconds: number): void {
    const controller: Controller = { sync: (key) => this.#controller.sync(key) };
    this.cluster.run(seconds * 1000, { controller, queue: this.queue });
  }

  /** A Pod ends, and its kubelet says so. */
  end(name: string, phase: 'Succeeded' | 'Failed'): void {
    const { server, clock } = this.cluster;
    const found = server.get('pods', 'default', name);
    const finishedAt = new Date(clock.now()).toISOString();
    const state = { terminated: { exitCode: phase === 'Failed' ? 1 : 0, finishedAt } };
    const container = { name: 'sum', image: 'busybox', imageID: '', ready: false, restartCount: 0 };
    const status = { phase, containerStatuses: [{ ...container, state }] };
    server.updateStatus('pods', { ...found, status });
  }

  get pods(): Stored<Pod>[] {
    return this.cluster.server.list('pods').items;
  }

  /** The names of the Pods that still work. */
  get active(): string[] {
    return this.pods
      .filter(({ metadata, status }) => {
        const isOver = status?.phase === 'Succeeded' || status?.phase === 'Failed';
        return !isOver && !metadata.deletionTimestamp;
      })
      .map(({ metadata }) => metadata.name);
  }

  /** The names of the Pods that still have a finalizer. */
  get held(): string[] {
    return this.pods
      .filter(({ metadata }) => metadata.finalizers?.length)
      .map(({ metadata }) => metadata.name);
  }

  get status(): NonNullable<Job['status']> {
    return this.cluster.server.get('jobs', 'default', 'sum').status ?? {};
  }

  /** The conditions that are True, each with its reason. */
  get conditions(): string[] {
    return (this.status.conditions ?? [])
      .filter(({ status }) => status === 'True')
      .map(({ type, reason }) => `${type}: ${reason}`);
  }

  /** The writes since the last question: `writes the status`. */
  writes(): string[] {
    return this.#writes
      .splice(0)
      .map((write) => (write.verb === 'updateStatus' ? 'writes the status' : tellWrite(write)));
  }
}
