import {
  type Controller,
  type Informer,
  informerArguments,
  type KubernetesObject,
  keyOf,
  type ResourceEventHandler,
  type Stored,
  type SyncResult,
} from 'course/kit';
import { beforeEach } from 'vitest';
import { type OperatorDependencies, WebsiteOperator } from '#exercise/controllers/operator';
import { type CacheName, cacheNames } from '#small-cluster';
import { runBeside } from '#suite';

/** A change to a cache. If `object` is missing, it's a deletion that the watch missed. */
interface CacheEvent {
  readonly cache: CacheName;
  readonly key: string;
  /** Serialized as JSON, so that each reader gets its own copy. */
  readonly object?: string;
  readonly isGone?: true;
}

let createProxies: ReturnType<typeof loadProxyFactory> | undefined;
// Each test may run in a different sandbox.
beforeEach(() => {
  createProxies = undefined;
});

/**
 * Wraps the learner's operator and mirrors its informer caches inside its sandbox, because most of
 * its calls are cache reads and calling back into the test process is slow. Informer events pile up
 * here until `flushEvents` sends them over. There they update the mirrors and run the operator's
 * handlers, and the keys that those enqueue come back for the real queue.
 */
export class SandboxedOperator implements Controller {
  readonly #dependencies: OperatorDependencies;
  readonly #pendingEvents: CacheEvent[] = [];
  readonly #deliver: (events: CacheEvent[]) => string[];
  readonly #operator: Controller;

  constructor(dependencies: OperatorDependencies) {
    this.#dependencies = dependencies;
    for (const cache of cacheNames) {
      const toEvent = (it: Stored) => ({ cache, key: keyOf(it), object: JSON.stringify(it) });
      (dependencies.informers[cache] as Informer).addEventHandler({
        onAdd: (object) => this.#pendingEvents.push(toEvent(object)),
        onUpdate: (_, object) => this.#pendingEvents.push(toEvent(object)),
        onDelete: (deleted) =>
          this.#pendingEvents.push(
            'lastKnown' in deleted
              ? { cache, key: deleted.key, isGone: true }
              : { ...toEvent(deleted), isGone: true },
          ),
      });
    }
    const initialEvents = this.#pendingEvents.splice(0);
    const validateHandler = informerArguments.addEventHandler;
    createProxies ??= runBeside(WebsiteOperator, loadProxyFactory);
    const [proxies, deliver] = createProxies(dependencies, initialEvents, validateHandler);
    this.#deliver = deliver;
    this.#operator = new WebsiteOperator({ ...dependencies, ...proxies });
  }

  /** Delivers the pending cache events to the operator in a single call. */
  flushEvents(): void {
    if (this.#pendingEvents.length === 0) return;
    for (const key of this.#deliver(this.#pendingEvents.splice(0)))
      this.#dependencies.queue.add(key);
  }

  sync(key: string): SyncResult {
    return this.#operator.sync(key);
  }
}

type Handler = ResourceEventHandler<KubernetesObject>;

/**
 * Returns a function that creates the sandbox's proxies for the informers and the queue. It runs in
 * the sandbox, so it can't use anything but its arguments. Unusual calls are forwarded to the real
 * dependency, which reports what's wrong with them.
 */
const loadProxyFactory =
  () =>
  (
    real: OperatorDependencies,
    initialEvents: CacheEvent[],
    validateHandler: (it: Handler) => void,
  ) => {
    const parse = (text: string | undefined) => text && JSON.parse(text);
    const isName = (value: unknown) => typeof value === 'string' && /^[\w.-]+$/.test(value);

    const createCache = (remote: Informer) => {
      const objects = new Map<string, string>();
      const handlers: Handler[] = [];
      const informer: Informer = {
        get: (...args) =>
          args.length === 2 && args.every(isName)
            ? parse(objects.get(args.join('/')))
            : remote.get(...args),
        list: (namespace = '') =>
          typeof namespace === 'string'
            ? [...objects]
                .filter(([key]) => !namespace || key.startsWith(`${namespace}/`))
                .map(([, text]) => parse(text))
            : remote.list(namespace),
        hasSynced: () => true,
        addEventHandler: (handler) => {
          if (typeof handler?.onAdd !== 'function') validateHandler(handler);
          handlers.push(handler);
          for (const object of informer.list()) handler.onAdd?.(object, true);
        },
      };
      const apply = ({ key, object, isGone }: CacheEvent) => {
        const before = objects.get(key);
        if (isGone) objects.delete(key);
        else objects.set(key, object!);
        for (const handler of handlers) {
          if (isGone) handler.onDelete?.(parse(object) ?? { key, lastKnown: parse(before) });
          else if (before) handler.onUpdate?.(parse(before), parse(object));
          else handler.onAdd?.(parse(object), false);
        }
      };
      return { informer, apply };
    };
    const caches = new Map(
      Object.entries(real.informers).map(([name, remote]) => [name, createCache(remote)]),
    );
    const informers = Object.fromEntries([...caches].map(([name, it]) => [name, it.informer]));

    // Keys that handlers enqueue are sent back in one batch, which is flushed before any other
    // queue call.
    let added: string[] | undefined;
    const queue: Record<string, (...args: unknown[]) => unknown> = {};
    const remote = real.queue as unknown as typeof queue;
    const methods = 'add addAfter addRateLimited forget numRequeues get done length'.split(' ');
    for (const method of methods)
      queue[method] = (...args) => {
        if (added && method === 'add' && typeof args[0] === 'string')
          return void added.push(args[0]);
        for (const key of added?.splice(0) ?? []) real.queue.add(key);
        return remote[method]!(...args);
      };
    const deliver = (events: CacheEvent[]): string[] => {
      const keys: string[] = [];
      added = keys;
      for (const event of events) caches.get(event.cache)!.apply(event);
      added = undefined;
      return keys;
    };
    deliver(initialEvents);
    return [
      { informers, queue } as unknown as Pick<typeof real, 'informers' | 'queue'>,
      deliver,
    ] as const;
  };
