import { manualClock } from 'course/kit';
import { expect, it } from 'vitest';
import { SmallQueue } from './small-queue.ts';

it('deduplicates keys, and requeues one that was added while it was being processed', () => {
  const queue = new SmallQueue(manualClock());
  for (const key of ['a', 'b', 'a']) queue.add(key);
  expect([queue.length(), queue.get()]).toEqual([2, 'a']);
  queue.add('a');
  expect([queue.get(), queue.get()]).toEqual(['b', undefined]);
  queue.done('a');
  expect(queue.get()).toBe('a');
});

it('releases a delayed key at the earliest of its due times', () => {
  const clock = manualClock();
  const queue = new SmallQueue(clock);
  queue.addAfter('a', 100);
  queue.addAfter('a', 50);
  queue.addAfter('b', 0);
  expect([queue.get(), queue.get(), queue.nextDueInMs()]).toEqual(['b', undefined, 50]);
  clock.advance(50);
  expect([queue.length(), queue.get(), queue.nextDueInMs()]).toEqual([1, 'a', undefined]);
});

it('backs off from 5 ms, doubling with each failure until the key is forgotten', () => {
  const clock = manualClock();
  const queue = new SmallQueue(clock);
  const waits = [1, 2, 3].map(() => {
    queue.addRateLimited('a');
    const wait = queue.nextDueInMs()!;
    clock.advance(wait);
    queue.done(queue.get()!);
    return wait;
  });
  expect([...waits, queue.numRequeues('a')]).toEqual([5, 10, 20, 3]);
  queue.forget('a');
  expect(queue.numRequeues('a')).toBe(0);
});
