import fc from 'fast-check';
import { beforeEach, expect, it } from 'vitest';
import { casesOf } from '#cases';
import type { RateLimitingQueue } from '#exercise/controllers/informer-workqueue';
import { advise, attachCalls, callAll, countLeft } from '#suite';
import { type QueueCall, QueueModel } from '../queue-model.ts';
import { makeQueue, makeQuickQueue } from './make-parts.ts';

const get: QueueCall = ['get'];
const length: QueueCall = ['length'];
const add = (key: string): QueueCall => ['add', key];
const done = (key: string): QueueCall => ['done', key];
const nothing = undefined;

/** Makes these calls in one crossing; gives what each gave. */
function call(queue: RateLimitingQueue, ...calls: QueueCall[]): unknown[] {
  return callAll(calls.map(([method, ...args]) => ({ on: queue, method, args })));
}

/** A released solution keeps something of each key, so this gets advice and passes. */
function adviseOnKeysThatStay(): void {
  const keys = Array.from({ length: 100 }, (_, i) => `d/a${i}`);
  const calls = keys.flatMap((key) => [add(key), get, done(key)]);
  if (countLeft(makeQuickQueue(), calls, 1) < keys.length) return;
  advise(
    `After ${keys.length} keys are done, your queue still has an entry for each. In a real cluster, it grows until the memory is full. Keep nothing of a key that is done (rule 12).`,
  );
}

export function checkQueue(): void {
  let queue: RateLimitingQueue;
  beforeEach(() => {
    queue = makeQueue();
  });

  it('keys come in the order in which they were added', () => {
    call(queue, add('b'), add('c'), add('a'));
    expect(call(queue, get, get, get, get), 'rule 9').toEqual(['b', 'c', 'a', nothing]);
  });

  it('an empty queue gives nothing', () => {
    expect(call(queue, length, get), 'rule 9').toEqual([0, nothing]);
  });

  it('a key that waits is not added again and keeps its place', () => {
    call(queue, add('a'), add('b'), add('a'));
    expect(call(queue, length), 'length, rules 9 and 10').toEqual([2]);
    expect(call(queue, get, get, get), 'rule 10').toEqual(['a', 'b', nothing]);
  });

  it('several keys can be worked on at once, and length counts only those that wait', () => {
    call(queue, add('a'), add('b'));
    expect(call(queue, get, length, get, length), 'rule 9').toEqual(['a', 1, 'b', 0]);
  });

  it('a key that is added while somebody works on it is not given to a second worker', () => {
    call(queue, add('a'), get, add('a'));
    expect(call(queue, get, length), 'rule 11').toEqual([nothing, 0]);
  });

  it('at done it comes back, once', () => {
    call(queue, add('a'), get, add('a'), add('a'), done('a'));
    expect(call(queue, length, get, done('a'), get), 'rule 11').toEqual([1, 'a', nothing, nothing]);
  });

  it('at done it joins the end', () => {
    call(queue, add('a'), get, add('a'), add('b'), done('a'));
    expect(call(queue, get, get, get), 'rule 11').toEqual(['b', 'a', nothing]);
  });

  it('done of one key leaves the others with their workers', () => {
    call(queue, add('a'), add('b'), get, get, add('a'), add('b'), done('b'));
    expect(call(queue, get, get), 'Only b is done, rule 11').toEqual(['b', nothing]);
    expect(call(queue, done('a'), get), 'Now a is done, too').toEqual([nothing, 'a']);
  });

  it('a key that was not added during the work does not come back', () => {
    call(queue, add('a'), get, done('a'));
    expect(call(queue, length, get), 'rule 12').toEqual([0, nothing]);
  });

  it('after done a key can be added like any other', () => {
    call(queue, add('a'), get, done('a'), add('a'));
    expect(call(queue, get, get), 'rules 9 and 12').toEqual(['a', nothing]);
  });

  it('done of a key that waits, or is not there, does nothing', () => {
    call(queue, add('a'), done('a'), done('x'));
    expect(call(queue, length), 'length, rule 12').toEqual([1]);
    expect(call(queue, get, get), 'rule 12').toEqual(['a', nothing]);
  });

  it('a second done does nothing', () => {
    call(queue, add('a'), get, add('a'), done('a'), done('a'));
    expect(call(queue, get, get), 'rule 12').toEqual(['a', nothing]);
  });

  it('many workers can have a key each', () => {
    const queue = makeQuickQueue();
    const keys = Array.from({ length: 120 }, (_, i) => `d/a${i}`);
    const take = keys.map(() => get);
    expect(call(queue, ...keys.map(add), ...take).slice(keys.length), 'rule 9').toEqual(keys);
    attachCalls(() => ['Each of 120 workers has a key. Then each of these keys is added again.']);
    call(queue, ...keys.map(add));
    expect(call(queue, get, length), 'get and length, rule 11').toEqual([nothing, 0]);
  });

  it('the queue does not grow with each time that a key comes back', () => {
    const times = 1100;
    const left = countLeft(makeQuickQueue(), [add('d/a'), get, done('d/a')], times);
    attachCalls(() => [
      `for (let i = 0; i < ${times}; i++) {
  queue.add('d/a');
  queue.get();
  queue.done('d/a');
}`,
    ]);
    const kept = left < times ? 'little' : `a map, a set or an array of ${left}`;
    expect(kept, 'What the queue still has, rule 12').toBe('little');
    adviseOnKeysThatStay();
  });

  it('a key can have any name', () => {
    call(queue, add('constructor'), add('__proto__'), add('constructor'));
    expect(call(queue, get, get, get), 'rules 9 and 10').toEqual([
      'constructor',
      '__proto__',
      nothing,
    ]);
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

  it('random calls give what a simple list would give', () => {
    const anyCalls = fc.array(anyCall, { maxLength: 16, size: 'max' });
    const property = fc.property(casesOf(anyCalls, 60), (cases) => {
      for (const calls of cases) {
        const model = new QueueModel();
        const expected = calls.map((each) => model.run(each));
        const told = calls.map(([method, ...args]) => `${method}(${args.join('')})`).join(' ');
        expect(call(makeQueue(), ...calls), `rules 9 to 12, ${told}`).toEqual(expected);
      }
    });
    fc.assert(property, { numRuns: 1 });
  });
}
