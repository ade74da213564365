import { ApiError } from '../api-error.ts';
import { bindMethods } from '../bind-methods.ts';
import type { Clock } from '../clock.ts';
import type { KubernetesObject, Stored } from '../kubernetes.ts';
import type {
  AddedEvent,
  DeletedEvent,
  ListWatcher,
  ModifiedEvent,
  Watch,
  WatchEvent,
} from '../list-watch.ts';

/** Any watch event other than BOOKMARK or ERROR. */
export type ObjectEvent<T extends KubernetesObject = KubernetesObject> =
  AddedEvent<T> | ModifiedEvent<T> | DeletedEvent<T>;

/** The cache that a reflector keeps up to date. Its methods are called one at a time. */
export interface ReflectorStore<T extends KubernetesObject = KubernetesObject> {
  /** Called with the initial list of all objects. */
  fill(objects: readonly Stored<T>[]): void;
  /** Called for each watch event. A resync redelivers every cached object as MODIFIED. */
  apply(event: ObjectEvent<T>): void;
  /** Called with a new list of all current objects after events were lost. */
  replace(objects: readonly Stored<T>[]): void;
  /** Returns all cached objects, for a resync. */
  list(): readonly Stored<T>[];
}

/** Options for running an informer. */
export interface InformerOptions {
  readonly clock: Clock;
  /** Milliseconds from the last resync or list to the next resync. If absent or 0, there are no resyncs. */
  readonly resyncMs?: number;
}

/**
 * Lists and watches one resource, and passes the results to a cache. It has no timer or thread, so all the work happens in
 * `poll`.
 *
 * This version is simplified. It relists only after a 410, whereas upstream relists after most errors, and it requests the
 * latest state on the next poll rather than immediately.
 * Upstream: client-go v0.32, tools/cache/reflector.go (Reflector) and delta_fifo.go (Resync).
 */
export class Reflector<T extends KubernetesObject = KubernetesObject> {
  readonly #listWatcher: ListWatcher<T>;
  readonly #options: InformerOptions;
  readonly #store: ReflectorStore<T>;
  #synced = false;
  #mustList = true;
  /** The latest revision seen. '0' accepts whatever state the server has available. */
  #revision = '0';
  #revisionExpired = false;
  #watch: Watch<T> | undefined;
  #resyncedAt = 0;

  constructor(listWatcher: ListWatcher<T>, options: InformerOptions, store: ReflectorStore<T>) {
    bindMethods(this, Reflector);
    this.#listWatcher = listWatcher;
    this.#options = options;
    this.#store = store;
  }

  /**
   * Lists, opens a watch and drains it, each at most once, then resyncs if a resync is due. Errors from `list` or `watch`
   * propagate, and the next poll retries.
   */
  poll(): void {
    if (this.#mustList) this.#list();
    this.#watch ??= this.#listWatcher.watch({
      resourceVersion: this.#revision,
      allowWatchBookmarks: true,
    });
    for (const event of this.#watch.drain()) this.#handleEvent(event);
    if (this.#watch.ended()) this.#watch = undefined;
    this.#resyncIfDue();
  }

  /** Reports whether the initial list has been cached. */
  hasSynced(): boolean {
    return this.#synced;
  }

  #list(): void {
    const { items, metadata } = this.#requestList();
    if (this.#synced) this.#store.replace(items);
    else this.#store.fill(items);
    this.#revision = metadata.resourceVersion;
    this.#revisionExpired = false;
    this.#mustList = false;
    this.#synced = true;
    this.#resyncedAt = this.#options.clock.now();
  }

  /** Never accepts a state older than the last one seen, which would move the cache back in time. */
  #requestList() {
    try {
      const resourceVersion = this.#revisionExpired ? '' : this.#revision;
      return this.#listWatcher.list({ resourceVersion });
    } catch (error) {
      if (error instanceof ApiError && error.code === 410) this.#revisionExpired = true;
      throw error;
    }
  }

  #handleEvent(event: WatchEvent<T>): void {
    if (event.type === 'ERROR') {
      this.#mustList = event.object.code === 410;
      return;
    }
    // Read this first, because the store may modify the object.
    const { resourceVersion } = event.object.metadata;
    if (event.type !== 'BOOKMARK') this.#store.apply(event);
    this.#revision = resourceVersion;
  }

  /** Resyncs from the cache, without contacting the server. */
  #resyncIfDue(): void {
    const { clock, resyncMs = 0 } = this.#options;
    if (resyncMs === 0 || clock.now() - this.#resyncedAt < resyncMs) return;
    this.#resyncedAt = clock.now();
    for (const object of this.#store.list()) this.#store.apply({ type: 'MODIFIED', object });
  }
}
