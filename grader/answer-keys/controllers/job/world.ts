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
import { describeWrite, SyncLog } from './sync-log.ts';

interface ControllerOptions {
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
}

export type ControllerClass = new (options: ControllerOptions) => Controller;

/**
 * Creates a clock inside the controller's sandbox. Each sync sets its time, because calling back
 * into the suite to read it is slow.
 */
function createSandboxClock(initialMs: number) {
  let time = initialMs;
  const syncAt = (ms: number, controller: Controller, key: string): SyncResult => {
    time = ms;
    return controller.sync(key);
  };
  return [{ now: () => time }, syncAt] as const;
}

/**
 * A simulated cluster with the Job `sum` and the learner's Job controller, which runs in a sandbox.
 * Tests either call `sync` for a single reconciliation, or `runFor` to let watch events and the
 * work queue drive it. Each sync's writes are logged and shown if the test fails.
 */
export class World {
  readonly cluster = new FakeCluster();
  readonly queue = this.cluster.queue();
  readonly #controllerClass: ControllerClass;
  #controller: Controller;
  readonly #log = new SyncLog();
  readonly #writes: Write[] = [];

  constructor(controllerClass: ControllerClass, job: Job, pods: readonly Pod[] = []) {
    this.#controllerClass = controllerClass;
    const { server } = this.cluster;
    server.place('jobs', job);
    for (const pod of pods) server.place('pods', pod);
    this.#controller = this.#createController();
    this.#addEventHandlers();
    attachCalls(() => this.#log.entries());
    attachTrace(() => this.#log.entries().flatMap((text) => text.split('\n')));
  }

  #createController(): Controller {
    const { client, clock, events } = this.cluster;
    const [sandboxClock, syncAt] = runBeside(
      this.#controllerClass,
      createSandboxClock,
      clock.now(),
    );
    const controller = new this.#controllerClass({ client, clock: sandboxClock, events });
    return { sync: (key) => this.#logSync(() => syncAt(clock.now(), controller, key)) };
  }

  #logSync<Result>(sync: () => Result): Result {
    let thrown: unknown;
    try {
      return sync();
    } catch (error) {
      thrown = error;
      throw error;
    } finally {
      const writes = this.cluster.takeWrites();
      this.#writes.push(...writes);
      this.#log.record(writes, thrown);
    }
  }

  /** Simulates a crash by replacing the controller with a new instance. */
  restart(): void {
    this.#controller = this.#createController();
  }

  #addEventHandlers(): void {
    const jobs = this.cluster.informer('jobs');
    const pods = this.cluster.informer('pods');
    const enqueueOwner = (pod: Stored<Pod>) =>
      this.queue.add(`${pod.metadata.namespace}/${controllerOf(pod)?.name}`);
    jobs.addEventHandler({
      onAdd: (job) => this.queue.add(keyOf(job)),
      onUpdate: (_, job) => this.queue.add(keyOf(job)),
    });
    pods.addEventHandler({
      onAdd: enqueueOwner,
      onUpdate: (_, pod) => enqueueOwner(pod),
      onDelete: (deleted) => enqueueOwner('lastKnown' in deleted ? deleted.lastKnown : deleted),
    });
  }

  /** Syncs the Job once. Returns the status code if `sync` throws an `ApiError`. */
  sync(): number | undefined {
    try {
      this.#controller.sync('default/sum');
      return undefined;
    } catch (error) {
      if (error instanceof ApiError) return error.code;
      throw error;
    }
  }

  /** Runs the controller until it's idle, then lets `seconds` elapse. */
  runFor(seconds: number): void {
    const controller: Controller = { sync: (key) => this.#controller.sync(key) };
    this.cluster.run(seconds * 1000, { controller, queue: this.queue });
  }

  /** Reports a Pod as finished, as its kubelet would. */
  finishPod(name: string, phase: 'Succeeded' | 'Failed'): void {
    const { server, clock } = this.cluster;
    const pod = server.get('pods', 'default', name);
    const finishedAt = new Date(clock.now()).toISOString();
    const state = { terminated: { exitCode: phase === 'Failed' ? 1 : 0, finishedAt } };
    const container = { name: 'sum', image: 'busybox', imageID: '', ready: false, restartCount: 0 };
    const status = { phase, containerStatuses: [{ ...container, state }] };
    server.updateStatus('pods', { ...pod, status });
  }

  get pods(): Stored<Pod>[] {
    return this.cluster.server.list('pods').items;
  }

  /** The names of the Pods that are neither finished nor being deleted. */
  get active(): string[] {
    return this.pods
      .filter(({ metadata, status }) => {
        const isFinished = status?.phase === 'Succeeded' || status?.phase === 'Failed';
        return !isFinished && !metadata.deletionTimestamp;
      })
      .map(({ metadata }) => metadata.name);
  }

  /** The names of the Pods that still have a finalizer. */
  get podsWithFinalizer(): string[] {
    return this.pods
      .filter(({ metadata }) => metadata.finalizers?.length)
      .map(({ metadata }) => metadata.name);
  }

  get status(): NonNullable<Job['status']> {
    return this.cluster.server.get('jobs', 'default', 'sum').status ?? {};
  }

  /** The conditions that are True, formatted as `type: reason`. */
  get conditions(): string[] {
    return (this.status.conditions ?? [])
      .filter(({ status }) => status === 'True')
      .map(({ type, reason }) => `${type}: ${reason}`);
  }

  /**
   * Returns descriptions of the writes since the last call. A status update is just
   * `writes the status`.
   */
  takeWrites(): string[] {
    return this.#writes
      .splice(0)
      .map((write) => (write.verb === 'updateStatus' ? 'writes the status' : describeWrite(write)));
  }
}
