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

/** An event that a controller told people of. `about` is the kind and key of the object: `ReplicaSet default/web`. */
export interface ToldEvent {
  readonly about: string;
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly message: string;
}

/** A controller and the queue that it is fed from. */
export interface Worker {
  readonly controller: Controller;
  readonly queue: SmallQueue;
}

/** How many rounds a cluster may take to come to rest. More than any sane controller needs. */
const mostRounds = 200;

/**
 * The small cluster for suites of controllers. `server` is the test's own way to it, as a user, the scheduler or a kubelet;
 * `client` is what a controller gets: its writes are recorded, and fail as planned.
 */
export class FakeCluster extends SmallCluster {
  readonly client: Client;
  /** What controllers told people, oldest first. */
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

  /** The writes through `client` since the beginning, or since the last `takeWrites`. */
  get writes(): readonly Write[] {
    return this.#recording.writes;
  }

  /** The writes so far, which are then forgotten. */
  takeWrites(): Write[] {
    return this.#recording.writes.splice(0);
  }

  /** Plans that writes through `client` are refused. */
  fail(plan: PlannedFailure): void {
    this.#recording.plan(plan);
  }

  /** All writes succeed again. */
  heal(): void {
    this.#recording.forgetPlans();
  }

  /** Has the controller work on the next key, as its runner does. Gives what happened; undefined when no key waits. */
  work({ controller, queue }: Worker): { key: string; error?: ApiError } | undefined {
    const key = queue.get();
    if (key === undefined) return undefined;
    const error = syncKey(controller, queue, key);
    return { key, ...(error && { error }) };
  }

  /** Delivers and works until nothing is left to do at this time. Throws Error when that never comes. */
  settle(...workers: Worker[]): void {
    for (let round = 0; round < mostRounds; round++) {
      this.deliver();
      const worked = workers.filter((worker) => this.work(worker) !== undefined);
      if (worked.length === 0 && this.deliver() === 0) return;
    }
    throw new Error(
      `the controllers don't converge: there is still work to do after ${mostRounds} rounds`,
    );
  }

  /** Moves the clock on by `ms`, stopping wherever a delayed key is due, and settles there and at the end. */
  run(ms: number, ...workers: Worker[]): void {
    const end = this.clock.now() + ms;
    this.settle(...workers);
    while (this.clock.now() < end) {
      const due = workers.map(({ queue }) => queue.nextDueInMs() ?? Number.POSITIVE_INFINITY);
      this.clock.advance(Math.min(end - this.clock.now(), ...due));
      this.settle(...workers);
    }
  }

  /** The scheduler and the kubelets do their work: see runPods. */
  runPods(node?: string): void {
    runPods(this.server, this.clock.now(), node);
  }
}
