import type { Controller, Informer, ResourceEventHandler, SyncResult, WorkQueue } from 'course/kit';
import { runBeside } from '#suite';

type Handler = ResourceEventHandler<object>;
type News = readonly [handler: Handler, method: keyof Handler, args: unknown[]];
type Sync = readonly [controller: Controller, uid: string];
type Deliver = (news: readonly News[], sync?: Sync) => { result: SyncResult; keys: string[] };

/** Stands between a controller and its caches and queue. News and keys travel together, because each call costs time. */
export class Link {
  /** The queue for the controller. What it adds there gets into the real one with the answer to a call. */
  readonly queue: WorkQueue;
  readonly #deliver: Deliver;
  readonly #real: WorkQueue;
  readonly #news: News[] = [];

  /** `beside` is the class of the controller. */
  constructor(beside: object, real: WorkQueue) {
    this.#real = real;
    [this.queue, this.#deliver] = runBeside(beside, makeNearQueue, real);
  }

  /** The same cache, whose handlers hear of changes with the next call. */
  holdNews(informer: Informer): Informer {
    const hold =
      (handler: Handler, method: keyof Handler) =>
      (...args: unknown[]) => {
        this.#news.push([handler, method, args]);
      };
    return {
      get: (...args) => informer.get(...args),
      list: (...args) => informer.list(...args),
      hasSynced: () => informer.hasSynced(),
      addEventHandler: (handler) =>
        informer.addEventHandler({
          onAdd: hold(handler, 'onAdd'),
          onUpdate: hold(handler, 'onUpdate'),
          onDelete: hold(handler, 'onDelete'),
        }),
    };
  }

  tellNews(): void {
    if (this.#news.length > 0) this.#send();
  }

  /** Tells the news first. */
  sync(controller: Controller, uid: string): SyncResult {
    try {
      return this.#send([controller, uid]);
    } catch (error) {
      // An error comes without the keys.
      this.#send();
      throw error;
    }
  }

  #send(sync?: Sync): SyncResult {
    const { result, keys } = this.#deliver(this.#news.splice(0), sync);
    for (const key of keys) this.#real.add(key);
    return result;
  }
}

/** Runs beside the controller, so it can use only its argument. */
function makeNearQueue(real: WorkQueue): [WorkQueue, Deliver] {
  const keys: string[] = [];
  const queue: WorkQueue = {
    add: (key) => void keys.push(key),
    addAfter: (key, ms) => real.addAfter(key, ms),
    addRateLimited: (key) => real.addRateLimited(key),
    forget: (key) => real.forget(key),
    numRequeues: (key) => real.numRequeues(key),
    get: () => real.get(),
    done: (key) => real.done(key),
    length: () => real.length(),
  };
  const deliver: Deliver = (news, sync) => {
    for (const [handler, method, args] of news) {
      const take = handler[method] as ((...all: unknown[]) => void) | undefined;
      take?.apply(handler, args);
    }
    return { result: sync?.[0].sync(sync[1]), keys: keys.splice(0) };
  };
  return [queue, deliver];
}
