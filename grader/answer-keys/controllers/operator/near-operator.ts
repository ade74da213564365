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

/** A change of a cache. Without an object, it is a deletion that the cache has missed. */
interface News {
  readonly cache: CacheName;
  readonly key: string;
  /** As JSON, so that each reader can get a copy. */
  readonly object?: string;
  readonly isGone?: true;
}

let makeNearParts: ReturnType<typeof loadMaker> | undefined;
// A test can have another box than the one before it.
beforeEach(() => {
  makeNearParts = undefined;
});

/**
 * The graded operator with copies of its caches beside it. Most of what it asks is asked of them, and each question to the
 * suite costs time.
 */
export class NearOperator implements Controller {
  readonly #given: OperatorDependencies;
  readonly #news: News[] = [];
  readonly #tell: (news: News[]) => string[];
  readonly #operator: Controller;

  constructor(given: OperatorDependencies) {
    this.#given = given;
    for (const cache of cacheNames) {
      const newsOf = (it: Stored) => ({ cache, key: keyOf(it), object: JSON.stringify(it) });
      (given.informers[cache] as Informer).addEventHandler({
        onAdd: (object) => this.#news.push(newsOf(object)),
        onUpdate: (_, object) => this.#news.push(newsOf(object)),
        onDelete: (gone) =>
          this.#news.push(
            'lastKnown' in gone
              ? { cache, key: gone.key, isGone: true }
              : { ...newsOf(gone), isGone: true },
          ),
      });
    }
    const first = this.#news.splice(0);
    const check = informerArguments.addEventHandler;
    makeNearParts ??= runBeside(WebsiteOperator, loadMaker);
    const [near, tell] = makeNearParts(given, first, check);
    this.#tell = tell;
    this.#operator = new WebsiteOperator({ ...given, ...near });
  }

  /** Tells the operator what has arrived in the caches, all in one call. */
  hear(): void {
    if (this.#news.length === 0) return;
    for (const key of this.#tell(this.#news.splice(0))) this.#given.queue.add(key);
  }

  sync(key: string): SyncResult {
    return this.#operator.sync(key);
  }
}

type Handler = ResourceEventHandler<KubernetesObject>;

/** Runs beside the operator, so it can use only its arguments. An odd call goes to the real part, which says what is wrong. */
const loadMaker =
  () => (real: OperatorDependencies, first: News[], check: (it: Handler) => void) => {
    const read = (text: string | undefined) => text && JSON.parse(text);
    const isName = (value: unknown) => typeof value === 'string' && /^[\w.-]+$/.test(value);

    const openCache = (far: Informer) => {
      const objects = new Map<string, string>();
      const handlers: Handler[] = [];
      const informer: Informer = {
        get: (...args) =>
          args.length === 2 && args.every(isName)
            ? read(objects.get(args.join('/')))
            : far.get(...args),
        list: (namespace = '') =>
          typeof namespace === 'string'
            ? [...objects]
                .filter(([key]) => !namespace || key.startsWith(`${namespace}/`))
                .map(([, text]) => read(text))
            : far.list(namespace),
        hasSynced: () => true,
        addEventHandler: (handler) => {
          if (typeof handler?.onAdd !== 'function') check(handler);
          handlers.push(handler);
          for (const object of informer.list()) handler.onAdd?.(object, true);
        },
      };
      const apply = ({ key, object, isGone }: News) => {
        const before = objects.get(key);
        if (isGone) objects.delete(key);
        else objects.set(key, object!);
        for (const handler of handlers) {
          if (isGone) handler.onDelete?.(read(object) ?? { key, lastKnown: read(before) });
          else if (before) handler.onUpdate?.(read(before), read(object));
          else handler.onAdd?.(read(object), false);
        }
      };
      return { informer, apply };
    };
    const caches = new Map(
      Object.entries(real.informers).map(([name, far]) => [name, openCache(far)]),
    );
    const informers = Object.fromEntries([...caches].map(([name, it]) => [name, it.informer]));

    // The keys that handlers add go back together, but before any other call of the queue.
    let added: string[] | undefined;
    const queue: Record<string, (...args: unknown[]) => unknown> = {};
    const far = real.queue as unknown as typeof queue;
    const methods = 'add addAfter addRateLimited forget numRequeues get done length'.split(' ');
    for (const method of methods)
      queue[method] = (...args) => {
        if (added && method === 'add' && typeof args[0] === 'string')
          return void added.push(args[0]);
        for (const key of added?.splice(0) ?? []) real.queue.add(key);
        return far[method]!(...args);
      };
    const tell = (all: News[]): string[] => {
      const keys: string[] = [];
      added = keys;
      for (const news of all) caches.get(news.cache)!.apply(news);
      added = undefined;
      return keys;
    };
    tell(first);
    return [
      { informers, queue } as unknown as Pick<typeof real, 'informers' | 'queue'>,
      tell,
    ] as const;
  };
