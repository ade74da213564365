import type { Controller, Informer, ResourceEventHandler, SyncResult, WorkQueue } from 'course/kit';
import { runBeside } from '#suite';

type Handler = ResourceEventHandler<object>;
type BufferedEvent = readonly [handler: Handler, method: keyof Handler, args: unknown[]];
type SyncRequest = readonly [controller: Controller, uid: string];
type Deliver = (
  events: readonly BufferedEvent[],
  sync?: SyncRequest,
) => { result: SyncResult; keys: string[] };

/**
 * Connects a sandboxed controller to its informers and queue. Round trips are slow, so informer
 * events are batched into the next call, and enqueued keys come back with its result.
 */
export class ControllerBridge {
  /**
   * The queue to pass to the controller. Keys added to it reach the real queue when the call
   * returns.
   */
  readonly queue: WorkQueue;
  readonly #deliver: Deliver;
  readonly #realQueue: WorkQueue;
  readonly #events: BufferedEvent[] = [];

  /** `controllerClass` identifies the sandbox in which the queue proxy runs. */
  constructor(controllerClass: object, realQueue: WorkQueue) {
    this.#realQueue = realQueue;
    [this.queue, this.#deliver] = runBeside(controllerClass, createQueueProxy, realQueue);
  }

  /** Wraps an informer so that its events are buffered until the next call. */
  bufferEvents(informer: Informer): Informer {
    const buffer =
      (handler: Handler, method: keyof Handler) =>
      (...args: unknown[]) => {
        this.#events.push([handler, method, args]);
      };
    return {
      get: (...args) => informer.get(...args),
      list: (...args) => informer.list(...args),
      hasSynced: () => informer.hasSynced(),
      addEventHandler: (handler) =>
        informer.addEventHandler({
          onAdd: buffer(handler, 'onAdd'),
          onUpdate: buffer(handler, 'onUpdate'),
          onDelete: buffer(handler, 'onDelete'),
        }),
    };
  }

  flushEvents(): void {
    if (this.#events.length > 0) this.#send();
  }

  /** Delivers the buffered events, then syncs. */
  sync(controller: Controller, uid: string): SyncResult {
    try {
      return this.#send([controller, uid]);
    } catch (error) {
      // A call that throws doesn't return its enqueued keys, so fetch them separately.
      this.#send();
      throw error;
    }
  }

  #send(sync?: SyncRequest): SyncResult {
    const { result, keys } = this.#deliver(this.#events.splice(0), sync);
    for (const key of keys) this.#realQueue.add(key);
    return result;
  }
}

/**
 * Creates the queue proxy. This function runs in the controller's sandbox, so it can't use anything
 * but its argument.
 */
function createQueueProxy(realQueue: WorkQueue): [WorkQueue, Deliver] {
  const keys: string[] = [];
  const queue: WorkQueue = {
    add: (key) => void keys.push(key),
    addAfter: (key, ms) => realQueue.addAfter(key, ms),
    addRateLimited: (key) => realQueue.addRateLimited(key),
    forget: (key) => realQueue.forget(key),
    numRequeues: (key) => realQueue.numRequeues(key),
    get: () => realQueue.get(),
    done: (key) => realQueue.done(key),
    length: () => realQueue.length(),
  };
  const deliver: Deliver = (events, sync) => {
    for (const [handler, method, args] of events) {
      const callback = handler[method] as ((...values: unknown[]) => void) | undefined;
      callback?.apply(handler, args);
    }
    return { result: sync?.[0].sync(sync[1]), keys: keys.splice(0) };
  };
  return [queue, deliver];
}
