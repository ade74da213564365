import {
  ApiError,
  type ClusterObjectsParts,
  type Controller,
  type Informer,
  type KubernetesObject,
  type OwnerReference,
  type ResourceName,
} from 'course/kit';
import { attachCalls, attachTrace, FakeCluster, type Write } from '#suite';
import { ControllerBridge } from './controller-bridge.ts';
import {
  createObject,
  describeCluster,
  describeObject,
  describeReference,
  nameOf,
  type ObjectSpec,
  toShorthand,
} from './objects.ts';

type ControllerClass = new (parts: ClusterObjectsParts) => Controller;

/** A 500 response from the API server. */
export const serverError = new ApiError({ code: 500, reason: 'InternalError', message: 'broken' });

/** The API server's response to a write based on a stale resourceVersion. */
export const conflict = new ApiError({ code: 409, reason: 'Conflict', message: 'read again' });

/**
 * A simulated cluster in which tests run a garbage collector and get its writes back as text. Every
 * object is stored as a ConfigMap whose uid, also its queue key, is `u-<name>`.
 */
export class World {
  readonly cluster = new FakeCluster();
  readonly #queue = this.cluster.queue();
  readonly #controller: Controller;
  readonly #bridge: ControllerBridge;
  /** What has happened since the start, shown if the test fails. */
  readonly #log: string[] = [];

  /**
   * Starts with the objects in the informer caches, before the controller has synced any of them.
   */
  constructor(
    Collector: ControllerClass,
    objects: Readonly<Record<string, ObjectSpec>>,
    resources: readonly ResourceName[] = ['configmaps'],
  ) {
    const getLog = () => [...describeCluster(objects), ...this.#log];
    attachCalls(getLog);
    attachTrace(getLog);
    const { client } = this.cluster;
    for (const [name, spec] of Object.entries(objects)) this.#place(name, spec);
    const bridge = new ControllerBridge(Collector, this.#queue);
    this.#bridge = bridge;
    const createInformerEntry = (name: ResourceName) =>
      [name, bridge.bufferEvents(this.cluster.informer(name) as unknown as Informer)] as const;
    const informers = Object.fromEntries(resources.map(createInformerEntry));
    this.#controller = new Collector({ client, queue: bridge.queue, informers });
  }

  /** Creates or updates an object. */
  put(name: string, spec: ObjectSpec = {}): void {
    this.#log.push(`Someone writes ${describeObject(name, spec)}`);
    this.#place(name, spec);
  }

  /** Deletes an object as a user would. */
  delete(name: string, propagationPolicy?: 'Background' | 'Foreground' | 'Orphan'): void {
    this.#log.push(`Someone deletes ${name}${propagationPolicy ? ` (${propagationPolicy})` : ''}`);
    const options = propagationPolicy && { propagationPolicy };
    this.cluster.server.delete('configmaps', 'default', nameOf(name), options);
  }

  has(name: string): boolean {
    return this.cluster.server
      .list('configmaps')
      .items.some(({ metadata }) => metadata.uid === `u-${name}`);
  }

  /** Deletes an object immediately, dropping any finalizers. */
  forceDelete(name: string): void {
    this.#place(name);
    this.delete(name);
  }

  /**
   * Syncs one object and returns the controller's writes. Pending watch events are delivered first
   * by default.
   */
  sync(name: string, events: 'arrive' | 'are late' = 'arrive'): string[] {
    if (events === 'arrive') this.cluster.deliver();
    this.#log.push(`sync("u-${name}")`);
    this.#bridge.sync(this.#controller, `u-${name}`);
    return this.#takeWrites();
  }

  /** Like `sync`, but an ApiError ends the list of writes, so that an assertion can report it. */
  writesOfSync(name: string): string[] {
    try {
      return this.sync(name);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      return [...this.#takeWrites(), 'sync threw'];
    }
  }

  /** Syncs one object and returns what `sync` threw. */
  trySync(name: string): 'an ApiError' | 'no error' {
    try {
      this.sync(name);
      return 'no error';
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      this.#takeWrites();
      this.#log.push(`  threw ${error}`);
      return 'an ApiError';
    }
  }

  /**
   * Passes pending changes to the controller, by syncing an object that doesn't exist. Then empties the
   * queue and returns the sorted names that were in it.
   */
  processChanges(): string[] {
    this.cluster.deliver();
    this.#log.push('sync calls #change for each changed object');
    this.#bridge.sync(this.#controller, 'u-nobody');
    this.#takeWrites();
    const names: string[] = [];
    for (let uid = this.#queue.get(); uid !== undefined; uid = this.#queue.get()) {
      this.#queue.done(uid);
      names.push(uid.replace('u-', ''));
    }
    return names.sort();
  }

  /** Runs the controller until its queue is empty and returns its writes. */
  settle(): string[] {
    const sync = (uid: string) => {
      try {
        return this.#bridge.sync(this.#controller, uid);
      } finally {
        this.#deliverEvents();
      }
    };
    this.#deliverEvents();
    this.cluster.run(60_000, { controller: { sync }, queue: this.#queue });
    this.#log.push('sync, until the queue is empty');
    return this.#takeWrites();
  }

  /** Describes the objects that still exist: `web-1 (owners: web)`. */
  remaining(): string[] {
    return this.cluster.server.list('configmaps').items.map(({ metadata }) => {
      const { uid, ownerReferences = [], finalizers = [], deletionTimestamp } = metadata;
      const owners = ownerReferences.map(toShorthand);
      const isDeleted = Boolean(deletionTimestamp);
      return describeObject(uid.replace('u-', ''), { owners, finalizers, isDeleted });
    });
  }

  #place(name: string, spec?: ObjectSpec): void {
    this.cluster.server.place('configmaps', createObject(name, spec));
  }

  #deliverEvents(): void {
    this.cluster.deliver();
    this.#bridge.flushEvents();
  }

  #takeWrites(): string[] {
    const writes = this.cluster.takeWrites().map(describeWrite);
    this.#log.push(...writes.map((each) => `  your code wrote: ${each}`));
    return writes;
  }
}

/**
 * Describes a write: `delete a`, `delete a (Foreground)`, `patch a: owners = b`,
 * `patch a: finalizers = none`.
 */
function describeWrite({ verb, key, body, refused }: Write): string {
  const name = key.replace('default/', '');
  const rejection = refused ? `, rejected with ${refused}` : '';
  if (verb === 'delete') {
    const { propagationPolicy } = (body ?? {}) as { propagationPolicy?: string };
    return `delete ${name}${propagationPolicy ? ` (${propagationPolicy})` : ''}${rejection}`;
  }
  const { patch } = body as { patch: KubernetesObject };
  const { ownerReferences, finalizers } = patch.metadata ?? {};
  const field = ownerReferences ? 'owners' : 'finalizers';
  const values =
    ownerReferences?.map((each: OwnerReference) => describeReference(each)) ?? finalizers;
  return `patch ${name}: ${field} = ${values?.join(', ') || 'none'}${rejection}`;
}
