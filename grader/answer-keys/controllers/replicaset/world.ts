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
import { PodKeys } from './pod-keys.ts';
import { type Beginning, sceneOf, told } from './scene.ts';
import { SyncLog } from './sync-log.ts';

/** What a ReplicaSetController is given. */
interface Given {
  client: Client;
  replicaSets: Informer<ReplicaSet>;
  pods: Informer<Pod>;
  queue: ReturnType<FakeCluster['queue']>;
  expectations: Expectations;
  clock: FakeCluster['clock'];
  events: FakeCluster['events'];
  burstReplicas: number;
}

type Make = new (given: Given) => Controller;

/** How a sync ended. */
export type Ending = { readonly result: SyncResult } | { readonly refused: ApiError };

/** A cluster with the graded controller in it. */
export class World {
  readonly cluster = new FakeCluster();
  readonly queue = this.cluster.queue();
  readonly expectations = this.cluster.expectations();
  readonly controller: Controller;

  /** The apiserver as others use it: what they do is told in the scene. */
  readonly server = this.narrated();
  private readonly meanwhile: string[] = [];
  private readonly log = new SyncLog();
  private readonly podKeys: PodKeys;
  private readonly begins: string;

  /** Places the objects, lets the caches see them, then starts the controller. */
  constructor(make: Make, beginning: Beginning, attaches = true) {
    const { replicaSets, pods, burstReplicas = 500, hears } = beginning;
    const { cluster, queue, expectations } = this;
    this.begins = sceneOf(beginning);
    this.podKeys = new PodKeys(pods ?? []);
    const { clock, events } = cluster;
    for (const each of replicaSets ?? []) cluster.server.place('replicasets', each);
    for (const each of pods ?? []) cluster.server.place('pods', each);
    const informers = {
      replicaSets: cluster.informer('replicasets'),
      pods: cluster.informer('pods'),
    };
    cluster.deliver();
    if (attaches) this.attach();
    const controller = new make({
      client: this.log.client(this.client()),
      replicaSets: hears ? informers.replicaSets : silent(informers.replicaSets),
      pods: hears ? informers.pods : this.silentPods(informers.pods),
      expectations: this.podKeys.watch(this.log.expectations(expectations)),
      queue,
      clock,
      events,
      burstReplicas,
    });
    this.controller = { sync: (key) => this.log.sync(key, () => controller.sync(key)) };
  }

  /** Has a failure and its trace tell the calls. `decided` gives lines that belong behind the first list of Pods. */
  attach(decided?: () => readonly string[]): void {
    attachCalls(() => this.log.texts(decided?.()));
    attachTrace(() => this.log.lines(decided?.()));
  }

  /** Expects so many Pods in the status of web. */
  expectCounted(count: number): void {
    const note = 'The number of Pods that web counts as its own';
    this.expect(this.status()?.replicas, note).toBe(count);
  }

  /** How the test began and what others did since, for the message of a failure. */
  get scene(): string {
    return [this.begins, ...this.meanwhile].join('. ');
  }

  /** An expectation that, when it fails, tells the scene too. */
  expect(value: unknown, note?: string) {
    return expect(value, note ? `${this.scene}. ${note}` : this.scene);
  }

  /** Plans a refusal. */
  fail(plan: PlannedFailure): void {
    const { verb, resource, nth, error } = plan;
    const which = nth === undefined ? 'every request' : `request ${nth}`;
    this.meanwhile.push(`The apiserver rejects ${which} to ${verb} ${resource} (${error.message})`);
    this.cluster.fail(plan);
  }

  private silentPods(pods: Informer<Pod>): Informer<Pod> {
    return { ...silent(pods), list: (namespace) => this.log.listPods(pods, namespace) };
  }

  private narrated(): FakeCluster['server'] {
    const { server } = this.cluster;
    return new Proxy(server, {
      get: (_, verb: keyof typeof server) => {
        const method = server[verb] as (...args: unknown[]) => unknown;
        return (...args: unknown[]) => {
          const text = told(verb, args);
          if (text) this.meanwhile.push(text);
          return method.apply(server, args);
        };
      },
    });
  }

  /** The Client of the controller; a test may do something of its own before a write is answered. */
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

  /** How often the controller has asked the apiserver for one object. */
  reads = 0;

  /** Called with its key after a Pod was created, patched or deleted, before the controller is told so. */
  afterWrite: ((key: string) => void) | undefined;

  get worker() {
    return { controller: this.controller, queue: this.queue };
  }

  /** Expects what `satisfied` says of the ReplicaSet. */
  expectSatisfied(expected: boolean, note: string, key = 'default/web'): void {
    const satisfied = this.expectations.satisfied(key);
    if (satisfied === expected) return;
    const wrongKey = this.podKeys.findWrongKey();
    if (wrongKey) attachCalls(() => [wrongKey.call]);
    const cause = wrongKey?.cause ?? this.scene;
    expect(satisfied, `${cause}. ${note}. Then satisfied("${key}") must be ${expected}`).toBe(
      expected,
    );
  }

  /** Syncs, and expects that it ends without an error. */
  expectSync(): void {
    const ending = this.sync();
    if ('result' in ending) this.expect(ending.result, 'What sync returned').toEqual(undefined);
    else this.expect(`${ending.refused}`, 'sync should not throw').toBe('no error');
  }

  /** Syncs, and expects that it throws this refusal. */
  expectSyncToThrow(error: ApiError): void {
    const ending = this.sync();
    const nothing =
      "Rule 7: sync should throw the ApiError, but it didn't throw. It throws whatever error #adjust returns";
    if ('refused' in ending) this.expect(ending.refused, 'Rule 7: what sync threw').toEqual(error);
    else this.expect('no error', nothing).toBe(`${error}`);
  }

  sync(key = 'default/web'): Ending {
    try {
      return { result: this.controller.sync(key) };
    } catch (error) {
      if (error instanceof ApiError) return { refused: error };
      throw error;
    }
  }

  /** Syncs; whether that threw an ApiError. */
  refused(): boolean {
    return 'refused' in this.sync();
  }

  /** The writes since the last question, without those of the status, as `delete default/a` or `create a Pod of web`. */
  writes(): string[] {
    return this.cluster
      .takeWrites()
      .filter(({ verb }) => verb !== 'updateStatus')
      .map(({ verb, key, refused }) => {
        const name = key.replace(/^.*\//, '').replace(/-[^-]*$/, '');
        const what =
          { create: `create a Pod of ${name}`, patch: `change the owner of ${key}` }[
            verb as string
          ] ?? `${verb} ${key}`;
        return refused ? `${what}, refused with ${refused}` : what;
      });
  }

  /** The keys that wait in the queue once the caches have seen everything, sorted; they are taken out. */
  takeKeys(): string[] {
    this.cluster.deliver();
    const taken: string[] = [];
    while (this.queue.length() > 0) {
      const key = this.queue.get()!;
      this.queue.done(key);
      taken.push(key);
    }
    return taken.sort();
  }

  /** The Pods by name, each with the uid of its controller. */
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

/** An informer that nobody hears of changes from. */
function silent<T extends KubernetesObject>(informer: Informer<T>): Informer<T> {
  return {
    get: (namespace, name) => informer.get(namespace, name),
    list: (namespace) => informer.list(namespace),
    hasSynced: () => informer.hasSynced(),
    addEventHandler: () => {},
  };
}
