import { type ListWatcher, manualClock, type Pod, splitKey, type WorkQueue } from 'course/kit';
import type { SharedInformer } from '#exercise/controllers/informer-workqueue';
import { versionOf } from './fake-apiserver.ts';

/** The exercise's module. */
export type InformerPart = typeof import('#exercise/controllers/informer-workqueue');

/** What the handlers and the queue got from one round of events, or from a list. */
export interface Delivery {
  /** Such as `onUpdate(a v2)`. */
  readonly calls: readonly string[];
  /** The number of calls that didn't make the queue longer. */
  readonly duplicates: number;
}

/** One run of `sync`. */
export interface Attempt {
  readonly key: string;
  /** The Pod's version in the cache, or undefined if it wasn't there. */
  readonly version: string | undefined;
  /** The number of times in a row that the key has failed. 0 after a success. */
  readonly failures: number;
}

/** The exercise's informer, queue and worker, connected to a controller that only reads the cache. */
export class Pipeline {
  /** The version that the last successful sync of each Pod saw, by name. */
  readonly synced = new Map<string, string | undefined>();
  /** The keys that are backing off. */
  readonly retries = new Map<string, { readonly dueAt: number; readonly delayMs: number }>();
  /** The keys in the queue, in order. */
  waiting: readonly string[] = [];
  isFailing = false;
  readonly #part: InformerPart;
  readonly #clock = manualClock();
  readonly #informer: SharedInformer<Pod>;
  readonly #queue: WorkQueue;
  readonly #calls: string[] = [];

  constructor(part: InformerPart, source: ListWatcher<Pod>) {
    this.#part = part;
    this.#informer = new part.SharedInformer(source, { clock: this.#clock });
    this.#queue = new part.RateLimitingQueue(this.#clock);
    const record = (method: string, pod: Pod) =>
      void this.#calls.push(`${method}(${pod.metadata?.name} ${versionOf(pod)})`);
    this.#informer.addEventHandler(part.enqueueKeys(this.#queue));
    this.#informer.addEventHandler({
      onAdd: (pod) => record('onAdd', pod),
      onUpdate: (_, pod) => record('onUpdate', pod),
      onDelete: (gone) =>
        'lastKnown' in gone
          ? void this.#calls.push(`onDelete(tombstone ${splitKey(gone.key).name})`)
          : record('onDelete', gone),
    });
  }

  getCachedVersion(name: string): string | undefined {
    return versionOf(this.#informer.get('default', name));
  }

  /** Lets the informer catch up with the apiserver. */
  deliver(): Delivery {
    const before = this.waiting.length;
    // If the first poll finds that the watch has expired, the second one relists.
    this.#informer.poll();
    this.#informer.poll();
    this.#readQueue();
    const calls = this.#calls.splice(0);
    return { calls, duplicates: calls.length - (this.waiting.length - before) };
  }

  /** Advances the clock until a key has finished backing off. Returns the time that passed. */
  waitForRetry(): number {
    const dueAt = Math.min(...[...this.retries.values()].map((retry) => retry.dueAt));
    const elapsedMs = dueAt - this.#clock.now();
    this.#clock.advance(elapsedMs);
    for (const [key, retry] of this.retries) {
      if (retry.dueAt === dueAt) this.retries.delete(key);
    }
    return elapsedMs;
  }

  /** Lets the worker sync the next key, if there is one. */
  work(): Attempt | undefined {
    const controller = { sync: (key: string) => this.#sync(key) };
    const result = this.#part.processNextWorkItem(this.#queue, controller, [this.#informer]);
    this.#readQueue();
    if (!result) return undefined;
    const { key } = result;
    const failures = this.#queue.numRequeues(key);
    if (failures > 0) this.#scheduleRetry(key, this.#part.backoffMs(failures - 1));
    return { key, version: this.getCachedVersion(splitKey(key).name), failures };
  }

  /** As in the queue, a key that's already backing off keeps the earlier time. */
  #scheduleRetry(key: string, delayMs: number): void {
    const dueAt = this.#clock.now() + delayMs;
    if (dueAt < (this.retries.get(key)?.dueAt ?? Number.POSITIVE_INFINITY))
      this.retries.set(key, { dueAt, delayMs });
  }

  #sync(key: string): undefined {
    if (this.isFailing) throw new Error('the sync failed');
    const { name } = splitKey(key);
    this.synced.set(name, this.getCachedVersion(name));
  }

  /** A queue can't list its keys, so this takes them all and puts them back in the same order. */
  #readQueue(): void {
    const queue = this.#queue;
    this.waiting = Array.from({ length: queue.length() }).flatMap(() => queue.get() ?? []);
    for (const key of this.waiting) {
      queue.done(key);
      queue.add(key);
    }
  }
}
