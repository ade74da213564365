import {
  type Clock,
  type Controller,
  DelayingQueue,
  type Informer,
  type InformerOptions,
  type KubernetesObject,
  keyOf,
  type ListWatcher,
  NotImplemented,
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
 * Upstream: client-go v0.32, tools/cache/delta_fifo.go (Replace), controller.go (processDeltas), shared_informer.go.
 * https://github.com/kubernetes/client-go/blob/v0.32.0/tools/cache/delta_fifo.go
 * https://github.com/kubernetes/client-go/blob/v0.32.0/tools/cache/controller.go
 * https://github.com/kubernetes/client-go/blob/v0.32.0/tools/cache/shared_informer.go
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
    // TODO step 1, First list (rules 1, 2 and 4).
    throw new NotImplemented('step 1: #fill');
  }

  /** From now on `handler` hears of every change; first, of everything in the cache. */
  addEventHandler(handler: ResourceEventHandler<T>): void {
    // TODO step 1, First list (rules 3 and 4).
    throw new NotImplemented('step 1: addEventHandler');
  }

  /** The watch brought an event: ADDED, MODIFIED or DELETED. */
  #apply(event: ObjectEvent<T>): void {
    // TODO step 2, Watch (rules 5 and 6).
    throw new NotImplemented('step 2: #apply');
  }

  /** Events were lost, so there is a new list: all objects that exist now. The cache still has the old ones. */
  #replace(objects: readonly Stored<T>[]): void {
    // TODO step 3, A new list (rules 7 and 8).
    throw new NotImplemented('step 3: #replace');
  }
}

/**
 * Keys that wait, in order, and keys that a worker has. RateLimitingQueue, at the end of this file, uses it.
 *
 * Upstream: client-go v0.32, util/workqueue/queue.go.
 * https://github.com/kubernetes/client-go/blob/v0.32.0/util/workqueue/queue.go
 */
class KeyQueue implements PlainQueue {
  // TODO step 4: What must the queue remember? Which keys wait, and which keys does a worker have?

  add(key: string): void {
    // TODO step 4, One at a time (rules 9 to 11).
    throw new NotImplemented('step 4: add');
  }

  get(): string | undefined {
    // TODO step 4, One at a time (rules 9 and 11).
    throw new NotImplemented('step 4: get');
  }

  done(key: string): void {
    // TODO step 4, One at a time (rules 11 and 12).
    throw new NotImplemented('step 4: done');
  }

  length(): number {
    // TODO step 4, One at a time (rule 9).
    throw new NotImplemented('step 4: length');
  }
}

/**
 * Gives a handler that puts the key of each changed object into the queue, and does nothing else.
 *
 * Upstream: client-go v0.32, tools/cache/controller.go, DeletionHandlingMetaNamespaceKeyFunc.
 * https://github.com/kubernetes/client-go/blob/v0.32.0/tools/cache/controller.go
 */
export function enqueueKeys(queue: WorkQueue): ResourceEventHandler {
  // TODO step 5, One item of work (rule 13).
  throw new NotImplemented('step 5: enqueueKeys');
}

/**
 * Takes one key from the queue and calls the controller with it. Gives undefined if it took no key.
 *
 * Upstream: kubernetes v1.32, pkg/controller/replicaset/replica_set.go, processNextWorkItem.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/replicaset/replica_set.go
 */
export function processNextWorkItem(
  queue: WorkQueue,
  controller: Controller,
  informers: readonly Pick<Informer, 'hasSynced'>[],
): WorkResult | undefined {
  // TODO step 5, One item of work (rules 14 to 17).
  throw new NotImplemented('step 5: processNextWorkItem');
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
