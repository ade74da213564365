import {
  ApiError,
  type Client,
  type Controller,
  type Expectations,
  type Informer,
  type KubernetesObject,
  keyOf,
  type Pod,
  type ReplicaSet,
  type SyncResult,
} from 'course/kit';
import { expect } from 'vitest';
import { attachCalls, attachTrace, FakeCluster, type PlannedFailure } from '#suite';
import { describeInitialState, describeWrite, type InitialState, logWrites } from './describe.ts';
import { PodKeyRecorder } from './pod-key-recorder.ts';
import { expectationChanges, SyncLog } from './sync-log.ts';

/** The dependencies of a `ReplicaSetController`. */
interface ControllerOptions {
  client: Client;
  replicaSets: Informer<ReplicaSet>;
  pods: Informer<Pod>;
  queue: ReturnType<FakeCluster['queue']>;
  expectations: Expectations;
  clock: FakeCluster['clock'];
  events: FakeCluster['events'];
  burstReplicas: number;
}

export type ControllerClass = new (options: ControllerOptions) => Controller;

/** The return value of a sync, or the `ApiError` that it threw. */
export type SyncOutcome = { readonly result: SyncResult } | { readonly refused: ApiError };

/**
 * A simulated cluster that runs the ReplicaSet controller under test. Unless `withHandlers` is set,
 * the controller gets no informer events, so a test calls `sync` and fulfills `expectations` (the
 * creations and deletions that the controller is waiting to observe) itself. The controller's calls
 * and other clients' writes are recorded for failure messages.
 */
export class World {
  readonly cluster = new FakeCluster();
  readonly queue = this.cluster.queue();
  readonly expectations = this.cluster.expectations();
  readonly controller: Controller;

  private readonly externalEvents: string[] = [];
  /** The API server as other clients use it. Their writes are described in failure messages. */
  readonly server = logWrites(this.cluster.server, this.externalEvents);
  readonly log = new SyncLog();
  private readonly podKeys: PodKeyRecorder;
  private readonly initialDescription: string;
  private readonly hasHandlers: boolean;

  /** Stores the objects, fills the informer caches, and then starts the controller. */
  constructor(
    controllerClass: ControllerClass,
    initialState: InitialState,
    shouldAttachLog = true,
  ) {
    const { replicaSets, pods, burstReplicas = 500, withHandlers } = initialState;
    const { cluster, queue, expectations } = this;
    this.initialDescription = describeInitialState(initialState);
    this.hasHandlers = withHandlers === true;
    this.podKeys = new PodKeyRecorder(pods ?? []);
    const { clock, events } = cluster;
    for (const each of replicaSets ?? []) cluster.server.place('replicasets', each);
    for (const each of pods ?? []) cluster.server.place('pods', each);
    const informers = {
      replicaSets: cluster.informer('replicasets'),
      pods: cluster.informer('pods'),
    };
    cluster.deliver();
    if (shouldAttachLog) this.attachLog();
    const controller = new controllerClass({
      client: this.log.client(this.client()),
      replicaSets: withHandlers ? informers.replicaSets : withoutHandlers(informers.replicaSets),
      pods: withHandlers ? informers.pods : this.podsWithoutHandlers(informers.pods),
      expectations: this.podKeys.wrap(this.log.expectations(expectations)),
      queue,
      clock,
      events,
      burstReplicas,
    });
    this.controller = {
      sync: (key) => this.log.group(`sync("${key}")`, () => controller.sync(key)),
    };
  }

  /**
   * Attaches the call log to a failure and its trace. `getDecisions` returns lines to insert after
   * the trace's first Pod list.
   */
  attachLog(getDecisions?: () => readonly string[]): void {
    attachCalls(() => this.log.entries());
    attachTrace(() => this.log.lines(getDecisions?.()));
  }

  /** Checks `status.replicas` of the ReplicaSet `web`. */
  expectCounted(count: number, note?: string): void {
    this.expectEqual(
      this.status()?.replicas,
      count,
      'the number of Pods that web counts (status.replicas)',
      note,
    );
  }

  /** Checks the writes since the last check, as `takeWrites` describes them. */
  expectWrites(expected: readonly string[], note?: string): void {
    const writes = this.takeWrites();
    if ([...writes, ...expected].every((write) => write === 'create a Pod of web'))
      this.expectEqual(
        writes.length,
        expected.length,
        'the number of Pods that the last sync created',
        note,
      );
    else this.expectEqual(writes, expected, "the last sync's requests for Pods", note);
  }

  expectWriteCount(count: number, note?: string): void {
    this.expectEqual(this.takeWrites().length, count, 'the number of requests for Pods', note);
  }

  expectEqual(actual: unknown, expected: unknown, compared: string, note = ''): void {
    this.expect(actual, `${note && `${note}. `}Compared: ${compared}`).toEqual(expected);
  }

  /** The initial state and what other clients have done since, for failure messages. */
  get scenario(): string {
    return [this.initialDescription, ...this.externalEvents].join('. ');
  }

  /** Like Vitest's `expect`, but adds the scenario to the message, after any rule numbers. */
  expect(value: unknown, note = '') {
    return expect(
      value,
      note.replace(
        /^(?:(Rules? [^.:]+)[.:] )?/,
        (_, rules) => `${rules ? `${rules}: ` : ''}${this.scenario}. `,
      ),
    );
  }

  /** Makes the API server reject a future request. */
  fail(plan: PlannedFailure): void {
    const { verb, resource, nth, error } = plan;
    const requests = nth === undefined ? 'every request' : `request ${nth}`;
    this.externalEvents.push(
      `The apiserver rejects ${requests} to ${verb} ${resource} with ${error.code}`,
    );
    this.cluster.fail(plan);
  }

  private podsWithoutHandlers(pods: Informer<Pod>): Informer<Pod> {
    return { ...withoutHandlers(pods), list: (namespace) => this.log.listPods(pods, namespace) };
  }

  /**
   * Creates the controller's client, which counts reads and calls `afterWrite` before a write
   * returns.
   */
  private client(): Client {
    const { client } = this.cluster;
    return {
      ...client,
      get: (...args) => {
        this.reads += 1;
        return client.get(...args);
      },
      create: (resource, object) => {
        const stored = client.create(resource, object);
        this.afterWrite?.(keyOf(stored));
        return stored;
      },
      patch: (resource, namespace, name, patch, subresource) => {
        const stored = client.patch(resource, namespace, name, patch, subresource);
        this.afterWrite?.(keyOf(stored));
        return stored;
      },
      delete: (resource, namespace, name, options) => {
        client.delete(resource, namespace, name, options);
        this.afterWrite?.(`${namespace}/${name}`);
      },
    };
  }

  /** The number of `get` requests that the controller has made. */
  reads = 0;

  /**
   * Called with the Pod's key after it's created, patched or deleted, but before the controller
   * gets the response.
   */
  afterWrite: ((key: string) => void) | undefined;

  get worker() {
    return { controller: this.controller, queue: this.queue };
  }

  /** Checks whether the ReplicaSet's expectations are satisfied. */
  expectSatisfied(expected: boolean, note: string, key = 'default/web'): void {
    const satisfied = this.expectations.satisfied(key);
    if (satisfied === expected) return;
    const wrongKey = this.podKeys.explainWrongKey();
    const compared = `expectations.satisfied("${key}") afterward`;
    // Requests only matter if the test observes Pods while they're in flight.
    const shown = this.afterWrite ? /\.expect|Observed|client\./ : expectationChanges;
    attachCalls(() => (this.hasHandlers ? this.log.deliveries() : this.log.entriesMatching(shown)));
    const rule = /^Rules? [^:]+: /.exec(note)?.[0] ?? '';
    this.expectEqual(satisfied, expected, compared, wrongKey ? `${rule}${wrongKey}` : note);
  }

  /** Syncs and checks that it doesn't throw. */
  expectSync(): void {
    const outcome = this.sync();
    if ('result' in outcome)
      this.expect(outcome.result, 'Compared: the result of sync').toEqual(undefined);
    else this.expect(`${outcome.refused}`, 'Compared: what sync threw').toBe('no error');
  }

  /** Syncs and checks that it throws this error. */
  expectSyncToThrow(error: ApiError): void {
    const outcome = this.sync();
    const note =
      'Rule 7: For sync to throw, #adjust must return the error. Compared: what sync threw';
    if ('refused' in outcome) this.expect(outcome.refused, note).toEqual(error);
    else this.expect('no error', note).toBe(`${error}`);
  }

  sync(key = 'default/web'): SyncOutcome {
    try {
      return { result: this.controller.sync(key) };
    } catch (error) {
      if (error instanceof ApiError) return { refused: error };
      throw error;
    }
  }

  /** Syncs and returns whether it threw an `ApiError`. */
  syncThrows(): boolean {
    return 'refused' in this.sync();
  }

  /**
   * Returns the writes since the last call, except for status updates: `delete default/a`,
   * `create a Pod of web`.
   */
  takeWrites(): string[] {
    return this.cluster
      .takeWrites()
      .filter(({ verb }) => verb !== 'updateStatus')
      .map(describeWrite);
  }

  /** Delivers pending watch events, then empties the queue and returns its keys, sorted. */
  takeKeys(event = 'the cache catches up'): string[] {
    this.log.group(`${event}, and calls your handlers`, () => this.cluster.deliver());
    const taken: string[] = [];
    while (this.queue.length() > 0) {
      const key = this.queue.get()!;
      this.queue.done(key);
      taken.push(key);
    }
    return taken.sort();
  }

  /** Returns the uid of each Pod's controller, keyed by Pod name. */
  controllers(): Record<string, string | undefined> {
    return Object.fromEntries(
      this.pods().map(({ metadata }) => [
        metadata.name,
        metadata.ownerReferences?.find(({ controller }) => controller)?.uid,
      ]),
    );
  }

  pods() {
    return this.cluster.server.list('pods').items;
  }

  status(name = 'web'): ReplicaSet['status'] {
    return this.cluster.server.get('replicasets', 'default', name).status;
  }
}

/** Wraps an informer so that event handlers are never registered. */
function withoutHandlers<T extends KubernetesObject>(informer: Informer<T>): Informer<T> {
  return {
    get: (namespace, name) => informer.get(namespace, name),
    list: (namespace) => informer.list(namespace),
    hasSynced: () => informer.hasSynced(),
    addEventHandler: () => {},
  };
}
