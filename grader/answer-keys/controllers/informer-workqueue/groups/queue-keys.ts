import fc from 'fast-check';
import { beforeEach, expect, it } from 'vitest';
import { casesOf } from '#cases';
import type { RateLimitingQueue } from '#exercise/controllers/informer-workqueue';
import { advise, attachCalls, countLeft } from '#suite';
import type { QueueCall } from '../queue-model.ts';
import { call, expectAnswers, findWrongCases, listModelAnswers } from './call-queue.ts';
import { makeQueue, makeQuickQueue } from './make-parts.ts';

const get: QueueCall = ['get'];
const length: QueueCall = ['length'];
const add = (key: string): QueueCall => ['add', key];
const done = (key: string): QueueCall => ['done', key];
const nothing = undefined;

/** A released solution keeps something of each key, so this gets advice and passes. */
function adviseOnKeysThatStay(): void {
  const keys = Array.from({ length: 100 }, (_, i) => `d/a${i}`);
  const calls = keys.flatMap((key) => [add(key), get, done(key)]);
  if (countLeft(makeQuickQueue(), calls, 1) < keys.length) return;
  advise(
    `After ${keys.length} keys are done, your queue still has an entry for each one. In a real cluster, it would grow until it ran out of memory. Retain nothing about a key that is done (rule 12).`,
  );
}

export function checkQueue(): void {
  let queue: RateLimitingQueue;
  beforeEach(() => {
    queue = makeQueue();
  });

  it('returns keys in the order they were added', () => {
    call(queue, add('b'), add('c'), add('a'));
    expectAnswers(queue, [get, get, get, get], ['b', 'c', 'a', nothing], 'Rule 9');
  });

  it('returns undefined when the queue is empty', () => {
    expectAnswers(queue, [length, get], [0, nothing], 'Rule 9');
  });

  it("doesn't add a waiting key again or change its position", () => {
    call(queue, add('a'), add('b'), add('a'));
    expectAnswers(queue, [length], [2], 'Rules 9 and 10');
    expectAnswers(queue, [get, get, get], ['a', 'b', nothing], 'Rule 10');
  });

  it('hands out several keys at once, and counts only waiting keys in length', () => {
    call(queue, add('a'), add('b'));
    expectAnswers(queue, [get, length, get, length], ['a', 1, 'b', 0], 'Rule 9');
  });

  it("doesn't hand a key to a second worker if it's added while being processed", () => {
    call(queue, add('a'), get, add('a'));
    expectAnswers(queue, [get, length], [nothing, 0], 'Rule 11');
  });

  it("requeues a re-added key once when it's done", () => {
    call(queue, add('a'), get, add('a'), add('a'), done('a'));
    expectAnswers(queue, [length, get, done('a'), get], [1, 'a', nothing, nothing], 'Rule 11');
  });

  it("puts a re-added key at the back of the queue when it's done", () => {
    call(queue, add('a'), get, add('a'), add('b'), done('a'));
    expectAnswers(queue, [get, get, get], ['b', 'a', nothing], 'Rule 11');
  });

  it('treats a requeued key like any other', () => {
    const comeBack = [add('a'), get, add('a'), done('a')];
    const ask = (calls: QueueCall[], expected: unknown[], why: string) =>
      expectAnswers(makeQueue(), [...comeBack, ...calls], expected, why);
    ask([add('a'), length], [1], 'Rule 10');
    ask([get, done('a'), get], [nothing], 'Rule 12');
    ask([get, add('a'), get], [nothing], 'Rule 11');
    ask([get, add('a'), done('a'), get], ['a'], 'Rule 11');
  });

  it("doesn't let a key that a worker holds block the others", () => {
    call(queue, add('a'), get, add('a'), add('a2'), add('b'));
    expectAnswers(queue, [length, get, get, get], [2, 'a2', 'b', nothing], 'Rules 9 and 11');
  });

  it('leaves a waiting key in its place when done is called for it', () => {
    call(queue, get, add('a'), add('b'), done('a'), add('a'));
    expectAnswers(queue, [get, get, get], ['a', 'b', nothing], 'Rules 10 and 12');
  });

  it('leaves other keys with their workers when one key is done', () => {
    call(queue, add('a'), add('b'), get, get, add('a'), add('b'), done('b'));
    expectAnswers(queue, [get, get], ['b', nothing], 'Rule 11');
    expectAnswers(queue, [done('a'), get], [nothing, 'a'], 'Rule 11');
  });

  it("doesn't requeue a key that wasn't added while being processed", () => {
    call(queue, add('a'), get, done('a'));
    expectAnswers(queue, [length, get], [0, nothing], 'Rule 12');
  });

  it("accepts a key again after it's done", () => {
    call(queue, add('a'), get, done('a'), add('a'));
    expectAnswers(queue, [get, get], ['a', nothing], 'Rules 9 and 12');
  });

  it('ignores done for a waiting or unknown key', () => {
    call(queue, add('a'), done('a'), done('x'));
    expectAnswers(queue, [length], [1], 'Rule 12');
    expectAnswers(queue, [get, get], ['a', nothing], 'Rule 12');
  });

  it('ignores a second call to done', () => {
    call(queue, add('a'), get, add('a'), done('a'), done('a'));
    expectAnswers(queue, [get, get], ['a', nothing], 'Rule 12');
  });

  it('lets many workers hold one key each', () => {
    const queue = makeQuickQueue();
    const keys = Array.from({ length: 120 }, (_, i) => `d/a${i}`);
    const take = keys.map(() => get);
    expectAnswers(queue, [...keys.map(add), ...take], keys, 'Rule 9');
    call(queue, ...keys.map(add));
    const why = 'Each of 120 workers holds a key, and all of those keys are added again. Rule 11';
    expectAnswers(queue, [get, length], [nothing, 0], why);
  });

  it("doesn't grow each time the same key comes back", () => {
    const times = 1100;
    const left = countLeft(makeQuickQueue(), [add('d/a'), get, done('d/a')], times);
    attachCalls(() => [
      `for (let i = 0; i < ${times}; i++) {
  queue.add('d/a');
  queue.get();
  queue.done('d/a');
}`,
    ]);
    const kept = left < times ? 'almost nothing' : `a map, set or array of size ${left}`;
    expect(kept, 'What the queue retains, rule 12').toBe('almost nothing');
    adviseOnKeysThatStay();
  });

  it('accepts any string as a key', () => {
    call(queue, add('constructor'), add('__proto__'), add('constructor'));
    expectAnswers(queue, [get, get, get], ['constructor', '__proto__', nothing], 'Rules 9 and 10');
  });
}

export function checkAnyCalls(): void {
  const key = fc.constantFrom('a', 'a', 'a', 'a2', 'b');
  const anyCall: fc.Arbitrary<QueueCall> = fc.oneof(
    { weight: 4, arbitrary: fc.tuple(fc.constant('add' as const), key) },
    { weight: 3, arbitrary: fc.constant(get) },
    { weight: 2, arbitrary: fc.tuple(fc.constant('done' as const), key) },
    { weight: 1, arbitrary: fc.constant(length) },
  );

  it('matches a simple model on random calls', () => {
    const anyCalls = fc.array(anyCall, { maxLength: 16, size: 'max' });
    const property = fc.property(casesOf(anyCalls, 60), (cases) => {
      // A single case is what a failure shows, so it gets a queue like those of the other tests.
      for (const calls of cases.length > 1 ? findWrongCases(cases) : cases)
        expectAnswers(makeQueue(), calls, listModelAnswers(calls), 'Rules 9 to 12');
    });
    fc.assert(property, { numRuns: 1 });
  });
}
