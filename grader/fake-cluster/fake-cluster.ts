import {
  type ApiError,
  type Client,
  type Controller,
  type EventRecorder,
  keyOf,
  type ManualClock,
  recorderArguments,
} from 'course/kit';
import { SmallCluster, type SmallQueue, syncKey } from '#small-cluster';
import { runPods } from './kubelets.ts';
import { type PlannedFailure, RecordingClient, type Write } from './recording-client.ts';

/**
 * A Kubernetes Event that a controller recorded. `about` is the object's kind and key:
 * `ReplicaSet default/web`.
 */
export interface ToldEvent {
  readonly about: string;
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly message: string;
}

/** A controller and its work queue. */
export interface Worker {
  readonly controller: Controller;
  readonly queue: SmallQueue;
}

/** The most rounds that `settle` runs. No reasonable controller needs this many. */
const maxRounds = 200;

/**
 * An in-memory cluster for testing controllers. The test uses `server` directly, acting as a user,
 * the scheduler or a kubelet. Controllers get `client`, which records their writes and injects
 * planned failures.
 */
export class FakeCluster extends SmallCluster {
  readonly client: Client;
  /** The Events that controllers have recorded, oldest first. */
  readonly told: ToldEvent[] = [];
  readonly events: EventRecorder;
  readonly #recording: RecordingClient;

  constructor(clock?: ManualClock) {
    super(clock);
    this.#recording = new RecordingClient(this.server);
    this.client = this.#recording.client();
    this.events = {
      event: (object, type, reason, message) => {
        recorderArguments.event(object, type, reason, message);
        this.told.push({ about: `${object.kind} ${keyOf(object)}`, type, reason, message });
      },
    };
  }

  /** The writes made through `client` since the start, or since the last `takeWrites`. */
  get writes(): readonly Write[] {
    return this.#recording.writes;
  }

  /** Returns and clears the recorded writes. */
  takeWrites(): Write[] {
    return this.#recording.writes.splice(0);
  }

  /** Makes matching writes through `client` fail. */
  fail(plan: PlannedFailure): void {
    this.#recording.plan(plan);
  }

  /** Removes all planned failures. */
  heal(): void {
    this.#recording.clearPlans();
  }

  /**
   * Syncs the next key in the queue, as the controller's runner would. Returns the outcome, or
   * undefined if the queue is empty.
   */
  work({ controller, queue }: Worker): { key: string; error?: ApiError } | undefined {
    const key = queue.get();
    if (key === undefined) return undefined;
    const error = syncKey(controller, queue, key);
    return { key, ...(error && { error }) };
  }

  /**
   * Delivers events and syncs keys until nothing is left to do at the current time. Throws if the
   * controllers don't converge.
   */
  settle(...workers: Worker[]): void {
    for (let round = 0; round < maxRounds; round++) {
      this.deliver();
      const busyWorkers = workers.filter((worker) => this.work(worker) !== undefined);
      if (busyWorkers.length === 0 && this.deliver() === 0) return;
    }
    throw new Error(
      `the controllers don't converge: there is still work to do after ${maxRounds} rounds`,
    );
  }

  /** Advances the clock by `ms`, settling whenever a delayed key is due and again at the end. */
  run(ms: number, ...workers: Worker[]): void {
    const end = this.clock.now() + ms;
    this.settle(...workers);
    while (this.clock.now() < end) {
      const due = workers.map(({ queue }) => queue.nextDueInMs() ?? Number.POSITIVE_INFINITY);
      this.clock.advance(Math.min(end - this.clock.now(), ...due));
      this.settle(...workers);
    }
  }

  /** Simulates the scheduler and the kubelets. See `runPods` in kubelets.ts. */
  runPods(node?: string): void {
    runPods(this.server, this.clock.now(), node);
  }
}
