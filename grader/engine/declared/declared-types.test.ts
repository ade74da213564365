import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { narrowExports } from '../../boundary/declared/narrow-exports.ts';
import { createConnectedSides } from '../../boundary/testing/connected-sides.ts';
import { declaredTypes } from './declared-types.ts';

const dir = mkdtempSync(join(tmpdir(), 'course-stub-'));
writeFileSync(
  join(dir, 'stub.ts'),
  `import type { KeyValueStore, Pod } from 'course/kit';
  interface Step { name: string; note?: string }
  interface Plan { steps: Step[]; pod?: Pod; labels?: Record<string, string>; byNode?: Record<string, Step> }
  export declare function plan(): Plan;
  export declare function steps(): Iterable<Step>;
  export declare function options(): { after?: number };
  export declare function event(): { type: 'put'; value: string } | { type: 'delete'; last?: string };
  export declare function follow(step: Step): Step;
  export declare function notify(listeners: { onStep(step: Step): void }[]): void;
  export declare function write(etcd: KeyValueStore): void;
  export declare function use(counter: { readonly count: number; add(): number }): unknown;
  export declare class Planner { next(): Step; describe(): string }`,
);
const types = declaredTypes({ dir });
afterAll(() => rmSync(dir, { recursive: true }));

/** Returns what callers receive when the file's function `name` returns `value`. */
function narrowResult(name: string, value: unknown): unknown {
  return narrowExports({ [name]: () => value }, types)[name]!();
}

describe("a result narrowed to the types of a stub that the build hasn't seen", () => {
  it('loses undeclared fields at any depth', () => {
    const step = { name: 'a', score: 1, note: undefined };
    expect(narrowResult('plan', { steps: [step], byNode: { n: step }, why: '' })).toStrictEqual({
      steps: [{ name: 'a' }],
      byNode: { n: { name: 'a' } },
    });
  });

  it('keeps optional fields, and all fields of a Kubernetes object or a record', () => {
    const plan = { steps: [{ name: 'a', note: 'b' }], pod: { why: 1 }, labels: { why: '1' } };
    expect(narrowResult('plan', plan)).toBe(plan);
  });

  it('keeps only the fields of the matching union member', () => {
    expect(narrowResult('event', { type: 'delete', value: 'a' })).toStrictEqual({ type: 'delete' });
  });

  it("becomes an array if it's declared as an iterable", () => {
    expect(narrowResult('steps', new Set([{ name: 'a', score: 1 }]))).toStrictEqual([
      { name: 'a' },
    ]);
  });

  it.each([
    ['plan', { stepps: [] }],
    ['options', Promise.resolve({})],
    ['options', [1]],
  ])("passes through unchanged if it doesn't match the type of %s: %o", (name, value) => {
    expect(narrowResult(name, value)).toBe(value);
  });
});

describe('a file whose results are narrowed', () => {
  it('gets its original object back when a result is passed in again', () => {
    const original = { name: 'a', score: 1 };
    const received: unknown[] = [];
    const follow = (step: object) => {
      received.push(step);
      return original;
    };
    const file = narrowExports({ follow }, types);
    file.follow(file.follow({ name: 'first' }));
    expect(received[1]).toBe(original);
  });

  it('preserves undeclared fields that the caller passed in', () => {
    const file = narrowExports({ follow: (step: object) => ({ ...step, score: 1 }) }, types);
    expect(file.follow({ name: 'a', id: 7 })).toStrictEqual({ name: 'a', id: 7 });
  });

  it('passes only declared fields to callbacks, and can still mutate an array argument', () => {
    const received: unknown[] = [];
    const listeners = [0, 1].map(() =>
      Object.freeze({ onStep: (step: object) => received.push(step) }),
    );
    const [first] = listeners;
    const notify = (all: typeof listeners) => all.reverse()[0]!.onStep({ name: 'a', score: 1 });
    narrowExports({ notify }, types).notify(listeners);
    expect(received).toStrictEqual([{ name: 'a' }]);
    expect(listeners[1]).toBe(first);
  });

  it('sends etcd requests unchanged', () => {
    const request = { compare: [], success: [], failure: [], why: '' };
    const write = (etcd: { txn(request: object): object }) => etcd.txn(request);
    expect(narrowExports({ write }, types).write({ txn: (sent) => sent })).toBe(request);
  });

  it('sends a class-based request as an object literal with all its fields', () => {
    class Request {
      readonly compare = [];
      readonly failure = [];
      readonly why = '';
      get success() {
        return [];
      }
    }
    const write = (etcd: { txn(request: object): object }) => etcd.txn(new Request());
    const sent = narrowExports({ write }, types).write({ txn: (request) => request });
    expect(sent).toStrictEqual({ compare: [], success: [], failure: [], why: '' });
  });

  it('sees all fields when one method calls another', () => {
    class Planner {
      readonly #score = 1;
      next() {
        return { name: 'a', score: this.#score };
      }
      describe() {
        return `${this.next().score} of ${this.#score}`;
      }
    }
    const planner = new (narrowExports({ Planner }, types).Planner)();
    expect([planner.next(), planner.describe()]).toStrictEqual([{ name: 'a' }, '1 of 1']);
  });
});

describe('an object that the course provides', () => {
  class Counter {
    #count = 0;
    get count(): number {
      return this.#count;
    }
    add(): number {
      return ++this.#count;
    }
  }
  const use = <T>(work: (counter: Counter) => T, counter = new Counter()): T =>
    narrowExports({ use: work }, types).use(counter);

  it.each<[string, (counter: Counter) => Pick<Counter, 'add'>]>([
    ['destructured', ({ add }) => ({ add })],
    ['spread', (counter) => ({ ...counter }) as Counter],
    ['frozen and spread', (counter) => ({ ...Object.freeze(counter) })],
    ['inherited from', (counter) => Object.create(counter)],
  ])('can be %s', (_, derive) => {
    const remote = createConnectedSides().toSandbox(new Counter()) as Counter;
    for (const provided of [new Counter(), Object.freeze(new Counter()) as Counter, remote])
      expect(use((counter) => [derive(counter).add(), counter.count], provided)).toEqual([1, 1]);
  });

  it('keeps its class and the identity of its methods', () => {
    expect(use((counter) => counter instanceof Counter)).toBe(true);
    expect(use((counter) => Object.is(counter.add, counter.add))).toBe(true);
  });

  it('keeps updating its fields after the file has frozen it', () => {
    const literal = { count: 0, add: () => ++literal.count };
    const add = (counter: Counter) => [Object.freeze(counter).add(), counter.count];
    expect(use(add, literal as Counter)).toEqual([1, 1]);
  });

  it('can be given a new property', () => {
    const define = (counter: Counter) => Object.defineProperty(counter, 'id', { value: 7 });
    expect(use((counter) => Reflect.get(define(counter), 'id'))).toBe(7);
    expect(use((counter) => Object.keys(define(counter)))).toEqual(['count', 'add']);
  });

  it("isn't affected by an override in an object that inherits from it", () => {
    const addAfterOverride = (counter: Counter) => {
      Object.create(counter).add = () => 100;
      return counter.add();
    };
    expect(use(addAfterOverride)).toBe(1);
  });
});
