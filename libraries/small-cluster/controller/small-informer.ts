import {
  type Informer,
  informerArguments,
  type KubernetesObject,
  keyOf,
  type ListWatcher,
  type ResourceEventHandler,
  type Stored,
  type Watch,
  type WatchEvent,
} from 'course/kit';
import { copyObject } from '#apimachinery';

/**
 * An Informer whose cache updates only when a test delivers events. Reads return copies, so callers
 * can't corrupt the cache.
 */
export class SmallInformer<T extends KubernetesObject> implements Informer<T> {
  readonly #source: ListWatcher<T>;
  readonly #cache = new Map<string, Stored<T>>();
  readonly #handlers: ResourceEventHandler<T>[] = [];
  #watch: Watch<T>;
  #pendingEvents: WatchEvent<T>[] = [];
  #synced = false;

  constructor(source: ListWatcher<T>) {
    this.#source = source;
    this.#watch = source.watch({});
  }

  get(...args: [namespace: string, name: string]): Stored<T> | undefined {
    informerArguments.get(...args);
    const [namespace, name] = args;
    return copyObject(this.#cache.get(keyOf({ metadata: { namespace, name } })));
  }

  list(namespace = ''): Stored<T>[] {
    informerArguments.list(namespace);
    return [...this.#cache.values()]
      .filter(({ metadata }) => namespace === '' || metadata.namespace === namespace)
      .map(copyObject);
  }

  hasSynced(): boolean {
    return this.#synced;
  }

  addEventHandler(handler: ResourceEventHandler<T>): void {
    informerArguments.addEventHandler(handler);
    this.#handlers.push(handler);
    for (const object of this.list()) handler.onAdd?.(object, true);
  }

  /** Returns the number of undelivered events. */
  pending(): number {
    this.#pendingEvents.push(...this.#watch.drain());
    return this.#pendingEvents.length;
  }

  /** Delivers up to `max` pending events, oldest first. Returns the number delivered. */
  deliver(max = Number.POSITIVE_INFINITY): number {
    const count = Math.min(max, this.pending());
    for (const event of this.#pendingEvents.splice(0, count)) this.#apply(event);
    this.#synced = true;
    return count;
  }

  /**
   * Simulates a broken watch: drops the pending events and lists again. Deletions are reported as
   * tombstones.
   */
  relist(): void {
    this.#watch.stop();
    this.#pendingEvents = [];
    const { items, metadata } = this.#source.list();
    const { resourceVersion } = metadata;
    this.#watch = this.#source.watch({ resourceVersion });
    const listedKeys = new Set(items.map(keyOf));
    for (const [key, lastKnown] of this.#cache) {
      if (listedKeys.has(key)) continue;
      this.#cache.delete(key);
      for (const handler of this.#handlers) handler.onDelete?.({ key, lastKnown });
    }
    for (const object of items) this.#put(object);
    this.#synced = true;
  }

  #apply(event: WatchEvent<T>): void {
    if (event.type === 'BOOKMARK' || event.type === 'ERROR') return;
    if (event.type === 'DELETED') this.#remove(event.object);
    else this.#put(event.object);
  }

  #remove(object: Stored<T>): void {
    this.#cache.delete(keyOf(object));
    for (const handler of this.#handlers) handler.onDelete?.(object);
  }

  #put(object: Stored<T>): void {
    const before = this.#cache.get(keyOf(object));
    this.#cache.set(keyOf(object), object);
    const isInInitialList = !this.#synced;
    for (const handler of this.#handlers) {
      if (before) handler.onUpdate?.(copyObject(before), copyObject(object));
      else handler.onAdd?.(copyObject(object), isInInitialList);
    }
  }
}
