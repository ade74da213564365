import { queueArguments } from '../arguments/controller-arguments.ts';
import { bindMethods } from '../bind-methods.ts';
import type { Clock } from '../clock.ts';
import type { WorkQueue } from './work-queue.ts';

/** The methods of a work queue that don't involve time. */
export type PlainQueue = Pick<WorkQueue, 'add' | 'get' | 'done' | 'length'>;

/**
 * Extends a plain queue with methods that add a key later. The delay is either fixed or a backoff that grows with each
 * failure.
 *
 * There is no timer. Instead, each method first adds any keys that are due, earliest first, which has the same observable
 * effect.
 * Upstream: client-go v0.32, util/workqueue (delaying_queue.go, rate_limiting_queue.go).
 */
export class DelayingQueue implements WorkQueue {
  readonly #clock: Clock;
  readonly #queue: PlainQueue;
  readonly #backoffMs: (requeues: number) => number;
  /** When each key is due: the earliest time requested for it. */
  readonly #readyAt = new Map<string, number>();
  readonly #requeues = new Map<string, number>();

  /** `backoffMs` returns a key's delay, given the number of times it has already been rate limited. */
  constructor(clock: Clock, queue: PlainQueue, backoffMs: (requeues: number) => number) {
    bindMethods(this, DelayingQueue);
    this.#clock = clock;
    this.#queue = queue;
    this.#backoffMs = backoffMs;
  }

  add(key: string): void {
    queueArguments.add(key);
    this.#addReady();
    this.#queue.add(key);
  }

  get(): string | undefined {
    this.#addReady();
    return this.#queue.get();
  }

  done(key: string): void {
    queueArguments.done(key);
    this.#addReady();
    this.#queue.done(key);
  }

  length(): number {
    this.#addReady();
    return this.#queue.length();
  }

  addAfter(key: string, ms: number): void {
    queueArguments.addAfter(key, ms);
    this.#addReady();
    if (ms <= 0) {
      this.#queue.add(key);
      return;
    }
    const readyAt = this.#clock.now() + ms;
    this.#readyAt.set(key, Math.min(readyAt, this.#readyAt.get(key) ?? readyAt));
  }

  addRateLimited(key: string): void {
    queueArguments.addRateLimited(key);
    const requeues = this.numRequeues(key);
    this.#requeues.set(key, requeues + 1);
    this.addAfter(key, this.#backoffMs(requeues));
  }

  forget(key: string): void {
    this.#requeues.delete(key);
  }

  numRequeues(key: string): number {
    return this.#requeues.get(key) ?? 0;
  }

  #addReady(): void {
    const now = this.#clock.now();
    const ready = [...this.#readyAt].filter(([, readyAt]) => readyAt <= now);
    for (const [key] of ready.sort(([, a], [, b]) => a - b)) {
      this.#readyAt.delete(key);
      this.#queue.add(key);
    }
  }
}
