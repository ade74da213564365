import { beforeEach, expect, it } from 'vitest';
import { manualClock } from '../clock.ts';
import { DelayingQueue, type PlainQueue } from './delaying-queue.ts';

/** A minimal FIFO queue without duplicates. */
class FifoQueue implements PlainQueue {
  readonly #keys = new Set<string>();

  add(key: string): void {
    this.#keys.add(key);
  }

  get(): string | undefined {
    const [first] = this.#keys;
    if (first !== undefined) this.#keys.delete(first);
    return first;
  }

  /** Requeues the key, as if it had been added while it was being processed. */
  done(key: string): void {
    this.#keys.add(key);
  }

  length(): number {
    return this.#keys.size;
  }
}

let clock = manualClock(0);
let queue = new DelayingQueue(clock, new FifoQueue(), () => 0);
beforeEach(() => {
  clock = manualClock(0);
  queue = new DelayingQueue(clock, new FifoQueue(), (requeues) => 5 * 2 ** requeues);
});

function takeAll(): string[] {
  const keys: string[] = [];
  for (let key = queue.get(); key !== undefined; key = queue.get()) keys.push(key);
  return keys;
}

it('adds a key exactly once, as soon as its delay has elapsed', () => {
  queue.addAfter('a', 50);
  clock.advance(49);
  expect([queue.length(), queue.get()]).toEqual([0, undefined]);
  clock.advance(1);
  expect([queue.length(), queue.get()]).toEqual([1, 'a']);
  clock.advance(100);
  expect(queue.get()).toBeUndefined();
});

it('adds a key immediately for a delay of 0 or less, without canceling a pending delay', () => {
  queue.addAfter('a', 50);
  queue.addAfter('a', 0);
  queue.addAfter('b', -5);
  expect(takeAll()).toEqual(['a', 'b']);
  clock.advance(50);
  expect(takeAll()).toEqual(['a']);
});

it("queues keys in order of their due times, even if the queue wasn't polled in between", () => {
  queue.addAfter('late', 30);
  queue.addAfter('early', 10);
  queue.add('first');
  clock.advance(40);
  queue.add('last');
  expect(takeAll()).toEqual(['first', 'early', 'late', 'last']);
});

it('queues due keys ahead of a key that done requeues', () => {
  queue.addAfter('a', 10);
  clock.advance(20);
  queue.done('b');
  expect(takeAll()).toEqual(['a', 'b']);
});

it('keeps only the earliest of several due times for a key', () => {
  queue.addAfter('a', 50);
  queue.addAfter('a', 70);
  queue.addAfter('b', 70);
  queue.addAfter('b', 60);
  clock.advance(50);
  expect(takeAll()).toEqual(['a']);
  clock.advance(10);
  expect(takeAll()).toEqual(['b']);
  clock.advance(60);
  expect(takeAll()).toEqual([]);
});

it('accepts a new delay after the previous one elapsed unobserved', () => {
  queue.addAfter('a', 10);
  clock.advance(20);
  queue.addAfter('a', 30);
  expect(takeAll()).toEqual(['a']);
  clock.advance(30);
  expect(takeAll()).toEqual(['a']);
});

it("add doesn't cancel a pending delay", () => {
  queue.addAfter('a', 10);
  queue.add('a');
  expect(takeAll()).toEqual(['a']);
  clock.advance(10);
  expect(takeAll()).toEqual(['a']);
});

it('backs off further with each failure until the key is forgotten', () => {
  for (const ms of [5, 10, 20]) {
    queue.addRateLimited('a');
    clock.advance(ms - 1);
    expect(takeAll()).toEqual([]);
    clock.advance(1);
    expect(takeAll()).toEqual(['a']);
  }
  expect([queue.numRequeues('a'), queue.numRequeues('b')]).toEqual([3, 0]);
  queue.forget('a');
  expect(queue.numRequeues('a')).toBe(0);
  queue.addRateLimited('a');
  queue.forget('a');
  clock.advance(5);
  expect(takeAll(), 'forget does not cancel a pending delay').toEqual(['a']);
});
