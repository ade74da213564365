import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { narrowExports } from '../../boundary/declared/narrow-exports.ts';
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
  export declare function tell(listeners: { hear(step: Step): void }[]): void;
  export declare function write(etcd: KeyValueStore): void;
  export declare class Planner { next(): Step; describe(): string }`,
);
const types = declaredTypes({ dir });
afterAll(() => rmSync(dir, { recursive: true }));

/** What others get when the function `name` of a file returns this value. */
function seenOf(name: string, value: unknown): unknown {
  return narrowExports({ [name]: () => value }, types)[name]!();
}

describe('a result of a stub that the build has not seen', () => {
  it('loses the fields that its type lacks, at any depth', () => {
    const step = { name: 'a', score: 1, note: undefined };
    expect(seenOf('plan', { steps: [step], byNode: { n: step }, why: '' })).toStrictEqual({
      steps: [{ name: 'a' }],
      byNode: { n: { name: 'a' } },
    });
  });

  it('keeps optional fields, and all of a Kubernetes object or a record', () => {
    const plan = { steps: [{ name: 'a', note: 'b' }], pod: { why: 1 }, labels: { why: '1' } };
    expect(seenOf('plan', plan)).toBe(plan);
  });

  it('has the fields of the member of a union that it is', () => {
    expect(seenOf('event', { type: 'delete', value: 'a' })).toStrictEqual({ type: 'delete' });
  });

  it('is a list where any iterable may stand', () => {
    expect(seenOf('steps', new Set([{ name: 'a', score: 1 }]))).toStrictEqual([{ name: 'a' }]);
  });

  it.each([
    ['plan', { stepps: [] }],
    ['options', Promise.resolve({})],
    ['options', [1]],
  ])('stays whole if it is not what %s declares: %o', (name, value) => {
    expect(seenOf(name, value)).toBe(value);
  });
});

describe('a file whose results are narrowed', () => {
  it('gets its own object back', () => {
    const own = { name: 'a', score: 1 };
    const given: unknown[] = [];
    const follow = (step: object) => {
      given.push(step);
      return own;
    };
    const file = narrowExports({ follow }, types);
    file.follow(file.follow({ name: 'first' }));
    expect(given[1]).toBe(own);
  });

  it('hands on the undeclared fields that it was given', () => {
    const file = narrowExports({ follow: (step: object) => ({ ...step, score: 1 }) }, types);
    expect(file.follow({ name: 'a', id: 7 })).toStrictEqual({ name: 'a', id: 7 });
  });

  it('gives callbacks only declared fields, and still changes the list that it was given', () => {
    const heard: unknown[] = [];
    const listeners = [0, 1].map(() => Object.freeze({ hear: (step: object) => heard.push(step) }));
    const [first] = listeners;
    const tell = (all: typeof listeners) => all.reverse()[0]!.hear({ name: 'a', score: 1 });
    narrowExports({ tell }, types).tell(listeners);
    expect(heard).toStrictEqual([{ name: 'a' }]);
    expect(listeners[1]).toBe(first);
  });

  it('sends requests to etcd as they are', () => {
    const request = { compare: [], success: [], failure: [], why: '' };
    const write = (etcd: { txn(request: object): object }) => etcd.txn(request);
    expect(narrowExports({ write }, types).write({ txn: (sent) => sent })).toBe(request);
  });

  it('sends a request of a class as a literal with all its fields', () => {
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
