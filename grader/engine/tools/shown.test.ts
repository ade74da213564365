import { expect, it } from 'vitest';
import { remoteHandleKey } from '../../boundary/remote.ts';
import { shown } from './suite-tools.ts';

class Counter {
  #count = 0;
  get count(): number {
    return this.#count;
  }
  add(step: number): number {
    this.#count += step;
    return this.#count;
  }
  open() {
    return { twice: (step: number) => this.add(step) && this.add(step) };
  }
}

/** Creates a fake proxy of a graded object that records what is logged to it. */
function createFakeGraded() {
  const notes: unknown[] = [];
  const note = (label: string, args: unknown, value: unknown) => notes.push([label, args, value]);
  const encode = (value: unknown) => value;
  const names = new Map<object, string>();
  const name = (part: object, label: string) => names.set(part, label);
  return {
    notes,
    names,
    object: { [remoteHandleKey]: { sender: { logSuiteCall: note, setLabel: name, encode } } },
  };
}

it('forwards each call and logs its arguments and result', () => {
  const { notes, object } = createFakeGraded();
  const counter = shown(new Counter(), 'counter', object);
  expect(counter.add(2)).toBe(2);
  expect(counter.count).toBe(2);
  expect(notes).toEqual([['counter.add', [2], 2]]);
});

it('also logs calls on returned objects', () => {
  const { notes, object } = createFakeGraded();
  const counter = shown(new Counter(), 'counter', object);
  expect(counter.open().twice(3)).toBe(6);
  expect(counter.count).toBe(6);
  expect(notes).toEqual([
    ['counter.open', [], undefined],
    ['counter.open().twice', [3], 6],
  ]);
});

it("registers the name, so that the learner's calls are logged under it", () => {
  const { names, object } = createFakeGraded();
  const counter = new Counter();
  shown(counter, 'counter', object);
  expect(names.get(counter)).toBe('counter');
});

it("returns the part unchanged if the graded object isn't in a sandbox", () => {
  const counter = new Counter();
  expect(shown(counter, 'counter', {})).toBe(counter);
});
