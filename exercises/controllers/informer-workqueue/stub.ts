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
 * A cache of all objects of one resource. Notifies its handlers of every change.
 *
 * Upstream: client-go v0.32, tools/cache/delta_fifo.go (Replace), controller.go (processDeltas), shared_informer.go.
 */
export class SharedInformer<T extends KubernetesObject = KubernetesObject> implements Informer<T> {
  // Provided, through `hasSynced`. The reflector lists and watches, and calls your #fill, #apply and #replace.

  /** All objects, by key. */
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

  /** Checks the apiserver for changes. The controller manager calls this repeatedly. */
  poll(): void {
    this.#reflector.poll();
  }

  /** Returns the cached object, or undefined. `namespace` is '' for resources that aren't namespaced. */
  get(namespace: string, name: string): Stored<T> | undefined {
    return this.#cache.get(keyOf({ metadata: { namespace, name } }));
  }

  /** Returns all cached objects, or those in one namespace, in any order. */
  list(namespace = ''): Stored<T>[] {
    const all = [...this.#cache.values()];
    return namespace === '' ? all : all.filter(({ metadata }) => metadata.namespace === namespace);
  }

  /** True once the first list is in the cache. */
  hasSynced(): boolean {
    return this.#reflector.hasSynced();
  }

  /** Handles the first list, which has every object that exists. The cache is still empty. */
  #fill(objects: readonly Stored<T>[]): void {
    // TODO step 1, First list (rules 1, 2 and 4).
    throw new NotImplemented('step 1: #fill');
  }

  /** Notifies `handler` of everything in the cache, and then of every later change. */
  addEventHandler(handler: ResourceEventHandler<T>): void {
    // TODO step 1, First list (rules 3 and 4).
    throw new NotImplemented('step 1: addEventHandler');
  }

  /** Handles a watch event: ADDED, MODIFIED or DELETED. */
  #apply(event: ObjectEvent<T>): void {
    // TODO step 2, Watch (rules 5 and 6).
    throw new NotImplemented('step 2: #apply');
  }

  /** Handles a new list after events were lost. It has every object that exists now, and the cache is stale. */
  #replace(objects: readonly Stored<T>[]): void {
    // TODO step 3, Relisting (rules 7 and 8).
    throw new NotImplemented('step 3: #replace');
  }
}

/**
 * Tracks the waiting keys, in order, and the keys that workers hold. Used by RateLimitingQueue at the end of this file.
 *
 * Upstream: client-go v0.32, util/workqueue/queue.go.
 */
class KeyQueue implements PlainQueue {
  // TODO step 4: Add fields to track which keys are waiting and which keys workers hold.

  add(key: string): void {
    // TODO step 4, Work queue (rules 9 to 11).
    throw new NotImplemented('step 4: add');
  }

  get(): string | undefined {
    // TODO step 4, Work queue (rules 9 and 11).
    throw new NotImplemented('step 4: get');
  }

  done(key: string): void {
    // TODO step 4, Work queue (rules 11 and 12).
    throw new NotImplemented('step 4: done');
  }

  length(): number {
    // TODO step 4, Work queue (rule 9).
    throw new NotImplemented('step 4: length');
  }
}

/**
 * Returns a handler that adds each changed object's key to the queue, and does nothing else.
 *
 * Upstream: client-go v0.32, tools/cache/controller.go, DeletionHandlingMetaNamespaceKeyFunc.
 */
export function enqueueKeys(queue: WorkQueue): ResourceEventHandler {
  // TODO step 5, Processing keys (rule 13).
  throw new NotImplemented('step 5: enqueueKeys');
}

/**
 * Takes one key from the queue and has the controller sync it. Returns undefined if it didn't take a key.
 *
 * Upstream: kubernetes v1.32, pkg/controller/replicaset/replica_set.go, processNextWorkItem.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/replicaset/replica_set.go
 */
export function processNextWorkItem(
  queue: WorkQueue,
  controller: Controller,
  informers: readonly Pick<Informer, 'hasSynced'>[],
): WorkResult | undefined {
  // TODO step 5, Processing keys (rules 14 to 17).
  throw new NotImplemented('step 5: processNextWorkItem');
}

// Provided, from here to the end.

/** The delay in milliseconds for a key that has already been rate-limited `requeues` times: 5, 10, 20 and so on. */
export function backoffMs(requeues: number): number {
  return Math.min(5 * 2 ** requeues, 1_000_000);
}

/** Your KeyQueue, plus the kit's methods for adding a key after a delay. */
export class RateLimitingQueue extends DelayingQueue {
  constructor(clock: Clock) {
    super(clock, new KeyQueue(), backoffMs);
  }
}
