import * as fc from 'fast-check';
import { beforeEach, expect, it } from 'vitest';
import { casesOf } from '#cases';
import type { RateLimitingQueue } from '#exercise/controllers/informer-workqueue';
import { advise, attachCalls, countLeft } from '#suite';
import type { QueueCall } from '../queue-model.ts';
import { callQueue, expectResults, findFailingCases, getModelResults } from './call-queue.ts';
import { createFastQueue, createQueue } from './harness.ts';

const get: QueueCall = ['get'];
const length: QueueCall = ['length'];
const add = (key: string): QueueCall => ['add', key];
const done = (key: string): QueueCall => ['done', key];
const nothing = undefined;

/** A solution from an earlier release retains an entry per key, so that passes with advice. */
function adviseOnLeakedKeys(): void {
  const keys = Array.from({ length: 100 }, (_, i) => `d/a${i}`);
  const calls = keys.flatMap((key) => [add(key), get, done(key)]);
  if (countLeft(createFastQueue(), calls, 1) < keys.length) return;
  advise(
    `After ${keys.length} keys are done, your queue still has an entry for each one. In a real cluster, it would grow until it ran out of memory. Retain nothing about a key that is done (rule 12).`,
  );
}

/**
 * Tests the work queue. A key is waiting after `add`, and is held by a worker from `get` until
 * `done`. Calls are written as data: `callQueue` runs them, and `expectResults` also checks the
 * results of the last ones. Rule numbers refer to the exercise's brief.md.
 */
export function testWorkQueue(): void {
  let queue: RateLimitingQueue;
  beforeEach(() => {
    queue = createQueue();
  });

  it('returns keys in the order they were added', () => {
    callQueue(queue, add('b'), add('c'), add('a'));
    expectResults(queue, [get, get, get, get], ['b', 'c', 'a', nothing], 'Rule 9');
  });

  it('returns undefined when the queue is empty', () => {
    expectResults(queue, [length, get], [0, nothing], 'Rule 9');
  });

  it("doesn't add a waiting key again or change its position", () => {
    callQueue(queue, add('a'), add('b'), add('a'));
    expectResults(queue, [length], [2], 'Rules 10 and 9');
    expectResults(queue, [get, get, get], ['a', 'b', nothing], 'Rule 10');
  });

  it('hands out several keys at once, and counts only waiting keys in length', () => {
    callQueue(queue, add('a'), add('b'));
    expectResults(queue, [get, length, get, length], ['a', 1, 'b', 0], 'Rule 9');
  });

  it("doesn't hand a key to a second worker if it's added while being processed", () => {
    callQueue(queue, add('a'), get, add('a'));
    expectResults(queue, [get], [nothing], 'Rule 11');
    expectResults(
      queue,
      [length],
      [0],
      'Rule 9: Your get correctly holds back the key `a`, so length must not count it either',
    );
  });

  it("doesn't requeue a key that wasn't added while being processed", () => {
    callQueue(queue, add('a'), get, done('a'));
    expectResults(queue, [length, get], [0, nothing], 'Rule 12');
  });

  it("requeues a re-added key once when it's done", () => {
    callQueue(queue, add('a'), get, add('a'), add('a'), done('a'));
    expectResults(
      queue,
      [length, get],
      [1, 'a'],
      'Rule 11: The key `a` was added twice while a worker held it, and is now done',
    );
    expectResults(
      queue,
      [done('a'), get],
      [nothing, nothing],
      "Rules 12 and 11: The second done is the ordinary case: `a` wasn't added while it was held this time",
    );
  });

  it("puts a re-added key at the back of the queue when it's done", () => {
    callQueue(queue, add('a'), get, add('a'), add('b'), done('a'));
    expectResults(
      queue,
      [get, get, get],
      ['b', 'a', nothing],
      'Rule 11: The key `a` is added while held, but only joins the queue on done, after `b` was added',
    );
  });

  it('treats a requeued key like any other', () => {
    const requeue = [add('a'), get, add('a'), done('a')];
    const expectAfterRequeue = (calls: QueueCall[], expected: unknown[], message: string) =>
      expectResults(createQueue(), [...requeue, ...calls], expected, message);
    expectAfterRequeue(
      [add('a'), length],
      [1],
      'Rule 10: After done requeues `a`, it is waiting, so adding it changes nothing',
    );
    expectAfterRequeue(
      [get, done('a'), get],
      [nothing],
      "Rule 12: After done requeues `a`, a worker takes it, and it isn't added again before the second done",
    );
    expectAfterRequeue(
      [get, add('a'), get],
      [nothing],
      'Rule 11: After done requeues `a`, a worker takes it, and it is added again while held',
    );
    expectAfterRequeue(
      [get, add('a'), done('a'), get],
      ['a'],
      'Rule 11: After done requeues `a`, a worker takes it, and it is added again before the second done',
    );
  });

  it("doesn't let a key that a worker holds block the others", () => {
    callQueue(queue, add('a'), get, add('a'), add('a2'), add('b'));
    expectResults(queue, [length, get, get, get], [2, 'a2', 'b', nothing], 'Rules 11 and 9');
  });

  it('ignores done for a waiting or unknown key', () => {
    callQueue(queue, add('a'), done('a'), done('x'));
    expectResults(queue, [length], [1], 'Rule 12');
    expectResults(queue, [get, get], ['a', nothing], 'Rule 12');
  });

  it('leaves a waiting key in its place when done is called for it', () => {
    callQueue(queue, get, add('a'), add('b'), done('a'), add('a'));
    expectResults(
      queue,
      [get, get, get],
      ['a', 'b', nothing],
      'Rules 12 and 10: No worker holds `a` when done is called for it',
    );
  });

  it('leaves other keys with their workers when one key is done', () => {
    callQueue(queue, add('a'), add('b'), get, get, add('a'), add('b'), done('b'));
    expectResults(
      queue,
      [get, get],
      ['b', nothing],
      'Rule 11: Both `a` and `b` are added while held, but only `b` is done',
    );
    expectResults(queue, [done('a'), get], [nothing, 'a'], 'Rule 11');
  });

  it("accepts a key again after it's done", () => {
    callQueue(queue, add('a'), get, done('a'), add('a'));
    expectResults(queue, [get, get], ['a', nothing], 'Rules 12 and 9');
  });

  it('ignores a second call to done', () => {
    callQueue(queue, add('a'), get, add('a'), done('a'), done('a'));
    expectResults(queue, [get, get], ['a', nothing], 'Rule 12');
  });

  it('lets many workers hold one key each', () => {
    const queue = createFastQueue();
    const keys = Array.from({ length: 120 }, (_, i) => `d/a${i}`);
    const gets = keys.map(() => get);
    expectResults(
      queue,
      [...keys.map(add), ...gets],
      keys,
      'Rule 9: This is the ordinary case: 120 different keys are added once each',
    );
    callQueue(queue, ...keys.map(add));
    const message =
      'Rule 11: Each of 120 workers holds a key, and all of those keys are added again';
    expectResults(queue, [get, length], [nothing, 0], message);
  });

  it("doesn't grow each time the same key comes back", () => {
    const times = 1100;
    const retainedSize = countLeft(createFastQueue(), [add('d/a'), get, done('d/a')], times);
    attachCalls(() => [
      `for (let i = 0; i < ${times}; i++) {
  queue.add('d/a');
  queue.get();
  queue.done('d/a');
}`,
    ]);
    const retained =
      retainedSize < times ? 'almost nothing' : `a map, set or array of size ${retainedSize}`;
    expect(retained, 'Rule 12. Compared: what the queue retains afterward').toBe('almost nothing');
    adviseOnLeakedKeys();
  });

  it('accepts any string as a key', () => {
    callQueue(queue, add('constructor'), add('__proto__'), add('constructor'));
    expectResults(queue, [get, get, get], ['constructor', '__proto__', nothing], 'Rules 9 and 10');
  });
}

/** Compares the work queue with a model on random calls. */
export function testRandomQueueCalls(): void {
  const key = fc.constantFrom('a', 'a', 'a', 'a2', 'b');
  const anyCall: fc.Arbitrary<QueueCall> = fc.oneof(
    { weight: 4, arbitrary: fc.tuple(fc.constant('add' as const), key) },
    { weight: 3, arbitrary: fc.constant(get) },
    { weight: 2, arbitrary: fc.tuple(fc.constant('done' as const), key) },
    { weight: 1, arbitrary: fc.constant(length) },
  );

  it('matches a simple model on random calls', async () => {
    const anyCalls = fc.array(anyCall, { maxLength: 16, size: 'max' });
    const property = fc.property(casesOf(anyCalls, 60), (cases) => {
      // A failure shrinks to a single case. Run it on an ordinary queue, so that it's reported like
      // the other tests.
      for (const calls of cases.length > 1 ? findFailingCases(cases) : cases)
        expectResults(createQueue(), calls, getModelResults(calls), 'Rules 9 to 12');
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
