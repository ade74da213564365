import { queueArguments } from '../arguments/controller-arguments.ts';
import type { Clock } from '../clock.ts';
import type { WorkQueue } from './work-queue.ts';

/** The part of a work queue that knows nothing of time. */
export type PlainQueue = Pick<WorkQueue, 'add' | 'get' | 'done' | 'length'>;

/**
 * Gives a plain queue the methods that add a key later: after some time, or after a back-off that grows with each failure.
 * There is no timer. Each method first adds the keys whose time has come, in the order of their times, so that nobody can
 * tell the difference.
 *
 * Settled by client-go v0.32, util/workqueue (delaying_queue.go, rate_limiting_queue.go).
 */
export class DelayingQueue implements WorkQueue {
  readonly #clock: Clock;
  readonly #queue: PlainQueue;
  readonly #backoffMs: (requeues: number) => number;
  /** When the time of a key comes: the earliest that was asked for. */
  readonly #readyAt = new Map<string, number>();
  readonly #requeues = new Map<string, number>();

  /** `backoffMs` says how long a key waits that was added with rate limit so many times before. */
  constructor(clock: Clock, queue: PlainQueue, backoffMs: (requeues: number) => number) {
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
