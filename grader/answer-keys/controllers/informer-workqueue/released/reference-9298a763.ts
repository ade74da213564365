import {
  type Clock,
  type Controller,
  DelayingQueue,
  type Informer,
  type InformerOptions,
  type KubernetesObject,
  keyOf,
  type ListWatcher,
  type ObjectEvent,
  type PlainQueue,
  Reflector,
  type ResourceEventHandler,
  type Stored,
  type Tombstone,
  type WorkQueue,
} from 'course/kit';

export { ControllerExpectations, type InformerOptions } from 'course/kit';

/** The key that was taken. If `sync` threw, `error` is what it threw. */
export interface WorkResult {
  readonly key: string;
  readonly error?: unknown;
}

/**
 * A cache of all objects of a resource. It tells handlers what has changed.
 *
 * Settled by: client-go v0.32, tools/cache/delta_fifo.go (Replace), controller.go (processDeltas), shared_informer.go.
 */
export class SharedInformer<T extends KubernetesObject = KubernetesObject> implements Informer<T> {
  // Given, up to `hasSynced`. The reflector lists and watches, and calls your #fill, #apply and #replace.

  /** All objects, by their keys. */
  readonly #cache = new Map<string, Stored<T>>();
  readonly #handlers: ResourceEventHandler<T>[] = [];
  readonly #reflector: Reflector<T>;

  constructor(listWatcher: ListWatcher<T>, options: InformerOptions) {
    this.#reflector = new Reflector(listWatcher, options, {
      fill: (objects) => this.#fill(objects),
      apply: (event) => this.#apply(event),
      replace: (objects) => this.#replace(objects),
      list: () => this.list(),
    });
  }

  /** Asks the apiserver for news. The controller manager calls this again and again. */
  poll(): void {
    this.#reflector.poll();
  }

  /** The object in the cache, or undefined. `namespace` is '' for resources without. */
  get(namespace: string, name: string): Stored<T> | undefined {
    return this.#cache.get(keyOf({ metadata: { namespace, name } }));
  }

  /** All objects in the cache, or those of one namespace, in any order. */
  list(namespace = ''): Stored<T>[] {
    const all = [...this.#cache.values()];
    return namespace === '' ? all : all.filter(({ metadata }) => metadata.namespace === namespace);
  }

  /** True once the first list is in the cache. */
  hasSynced(): boolean {
    return this.#reflector.hasSynced();
  }

  /** The first list: all objects that exist. The cache is still empty. */
  #fill(objects: readonly Stored<T>[]): void {
    for (const object of objects) this.#store(object, true);
  }

  /** From now on `handler` hears of every change; first, of everything in the cache. */
  addEventHandler(handler: ResourceEventHandler<T>): void {
    for (const object of this.#cache.values()) handler.onAdd?.(object, true);
    this.#handlers.push(handler);
  }

  /** The watch brought an event: ADDED, MODIFIED or DELETED. */
  #apply(event: ObjectEvent<T>): void {
    if (event.type === 'DELETED') this.#remove(keyOf(event.object), event.object);
    else this.#store(event.object, false);
  }

  /** Events were lost, so there is a new list: all objects that exist now. The cache still has the old ones. */
  #replace(objects: readonly Stored<T>[]): void {
    const gone = new Map(this.#cache);
    for (const object of objects) {
      gone.delete(keyOf(object));
      this.#store(object, false);
    }
    for (const [key, lastKnown] of gone) this.#remove(key, { key, lastKnown });
  }

  /** Whether it is an add or an update is decided by what we know, not by what the event is called. */
  #store(object: Stored<T>, isInInitialList: boolean): void {
    const key = keyOf(object);
    const before = this.#cache.get(key);
    this.#cache.set(key, object);
    for (const handler of this.#handlers)
      if (before) handler.onUpdate?.(before, object);
      else handler.onAdd?.(object, isInInitialList);
  }

  #remove(key: string, told: Stored<T> | Tombstone<T>): void {
    if (!this.#cache.delete(key)) return;
    for (const handler of this.#handlers) handler.onDelete?.(told);
  }
}

/**
 * Keys that wait, in order, and keys that a worker has. RateLimitingQueue, at the end of this file, uses it.
 *
 * Settled by: client-go v0.32, util/workqueue/queue.go.
 */
class KeyQueue implements PlainQueue {
  /** Keys that can be taken, in order. */
  readonly #waiting: string[] = [];
  /** Keys that must be looked at: those that wait, and those that were added while a worker has them. */
  readonly #dirty = new Set<string>();
  readonly #processing = new Set<string>();

  add(key: string): void {
    if (this.#dirty.has(key)) return;
    this.#dirty.add(key);
    if (!this.#processing.has(key)) this.#waiting.push(key);
  }

  get(): string | undefined {
    const key = this.#waiting.shift();
    if (key === undefined) return undefined;
    this.#dirty.delete(key);
    this.#processing.add(key);
    return key;
  }

  done(key: string): void {
    if (this.#processing.delete(key) && this.#dirty.has(key)) this.#waiting.push(key);
  }

  length(): number {
    return this.#waiting.length;
  }
}

/**
 * Gives a handler that puts the key of each changed object into the queue, and does nothing else.
 *
 * Settled by: client-go v0.32, tools/cache/controller.go, DeletionHandlingMetaNamespaceKeyFunc.
 */
export function enqueueKeys(queue: WorkQueue): ResourceEventHandler {
  return {
    onAdd: (object) => queue.add(keyOf(object)),
    onUpdate: (_before, after) => queue.add(keyOf(after)),
    onDelete: (object) => queue.add('lastKnown' in object ? object.key : keyOf(object)),
  };
}

/**
 * Takes one key from the queue and calls the controller with it. Gives undefined if it took no key.
 *
 * Settled by: kubernetes v1.32, pkg/controller/replicaset/replica_set.go, processNextWorkItem.
 */
export function processNextWorkItem(
  queue: WorkQueue,
  controller: Controller,
  informers: readonly Pick<Informer, 'hasSynced'>[],
): WorkResult | undefined {
  if (!informers.every((informer) => informer.hasSynced())) return undefined;
  const key = queue.get();
  if (key === undefined) return undefined;
  try {
    const result = controller.sync(key);
    queue.forget(key);
    if (result) queue.addAfter(key, result.requeueAfterMs);
    return { key };
  } catch (error) {
    queue.addRateLimited(key);
    return { key, error };
  } finally {
    queue.done(key);
  }
}

// Given, from here to the end.

/** How long, in milliseconds, a key waits that was added with rate limit `requeues` times before: 5, 10, 20 and so on. */
export function backoffMs(requeues: number): number {
  return Math.min(5 * 2 ** requeues, 1_000_000);
}

/** Your KeyQueue, with the methods of the kit that add a key later. */
export class RateLimitingQueue extends DelayingQueue {
  constructor(clock: Clock) {
    super(clock, new KeyQueue(), backoffMs);
  }
}
