import { describe, expect, it } from 'vitest';
import { formatTextReport } from '../report/text.ts';
import { redactForClass } from '../verdict/class-view.ts';
import type { TestResult } from '../verdict/record.ts';
import { createFakeRecord, createFakeTest, fakeExercise } from '../verdict/testing/fake-record.ts';
import { addTraps, createTrapFinder } from './find-traps.ts';
import { hasTraps } from './with-traps.ts';

const wrongValue = { message: '', at: null };

it.each([
  ['for _, x := range xs {', 'of items'],
  ['for (Pod pod : pods) {', 'of items'],
  ['if (a and b) {', 'a && b'],
  ['if a > b {', '(condition) { ... } else'],
  ['return xs[1:];', 'slice'],
  ['return [x for x in xs];', 'filter'],
  ['int total = 0;', 'let name'],
  ['return Watcher{key: key};', '{ field:'],
  ['return Math.max(0, a[i] // b);', 'Math.floor'],
  ['defer queue.done(key);', 'finally'],
])('translates the syntax of %s', (code, expected) => {
  const at = { file: 'etcd/watch.ts', line: 1, column: 1 };
  const record = createFakeRecord({ problem: { kind: 'syntax', message: '', at } });
  expect(formatTextReport(addTraps(record, code, ''), fakeExercise)).toContain(expected);
});

it('blames the comment that hid a bracket, rather than the next line', () => {
  const at = { file: 'etcd/watch.ts', line: 3, column: 1 };
  const record = createFakeRecord({ problem: { kind: 'syntax', message: '', at } });
  expect(addTraps(record, 'use(a // b)\n\nuse()', '').problem?.trap?.line).toBe(1);
  expect(addTraps(record, 'use(a) // (b)\n\nuse(', '').problem?.trap).toBeUndefined();
});

it.each([
  ['function f() {\n  if (a) {\n    b();\n}\nexport const c = `{`;', 2],
  ['function f() {\n  if (a &&\n    b) {\n  }\nexport const c = 1;', 1],
  ['function f() {\n  if (a) {\n}\n}\nexport const = 1;', undefined],
])('finds the brace that is never closed in %j', (code, line) => {
  const at = { file: 'etcd/watch.ts', line: 5, column: 1 };
  const record = createFakeRecord({ problem: { kind: 'syntax', message: '', at } });
  expect(addTraps(record, code, '').problem?.trap?.line).toBe(line);
});

it("ignores a method that a complete log doesn't reach", () => {
  const find = createTrapFinder('class A {\n  get() {}\n  put(xs) { xs[-1]; }\n}', '');
  expect(find({ ...wrongValue, did: ['new A()', 'a.get()'] })).toBeUndefined();
  expect(find({ ...wrongValue, did: ['a.get()'] })?.line).toBe(3);
});

it('points at the line of the last link in a chain', () => {
  expect(createTrapFinder('use(\n  xs,\n)[-1];', '')(wrongValue)?.line).toBe(3);
});

const functions = [
  'export function other(xs) { return xs[-1]; }',
  'function helper(xs) { return xs[-2]; }',
  'export function step(xs) { return helper(xs); }',
];

it("looks at the failing function's helpers, but not at other functions or the stub's lines", () => {
  const find = (stub: string) =>
    createTrapFinder(functions.join('\n'), stub)({ ...wrongValue, did: ['step([1])'] });
  expect(find('')?.line).toBe(2);
  expect(find(functions[1]!)).toBeUndefined();
});

it("prints the trap, the type error and the output before a failure's values", () => {
  const test = createFakeTest('A', 'works', {
    status: 'failed',
    expected: '1',
    did: ['other()'],
    output: 'hello',
  });
  const at = { file: 'etcd/watch.ts', line: 3, column: 1 };
  const record = createFakeRecord({
    tests: [test],
    typeErrors: [{ at, message: 'TS2339: No.' }],
  });
  expect(formatTextReport(addTraps(record, functions[0]!, ''), fakeExercise)).toMatch(
    /works\n {2}Check line 1: .*course\/typescript.*Type error on line 3.*hello.*expected/s,
  );
});

describe('a file that postpones work', () => {
  const source = 'export function later(run) { setTimeout(run); }\nexport function now() {}';
  const rules = [{ number: 1, text: 'Call the handler.', groups: [] }];
  const grade = (test: Partial<TestResult>) =>
    addTraps(
      createFakeRecord({ tests: [createFakeTest('A', 'works (rule 1)', test)] }),
      source,
      '',
    );
  const failed = grade({ status: 'failed', did: ['later(run)'] });

  it('gets a note instead of a rule that it may well follow', () => {
    const text = formatTextReport(failed, fakeExercise, { rules });
    expect(text).toMatch(/Check line 1: .*`setTimeout`.*checks rule 1/s);
    expect(text).not.toContain('Call the handler');
  });

  it("keeps the note in a class's view", () => {
    expect(formatTextReport(redactForClass(failed), fakeExercise)).toContain('`setTimeout`');
  });

  it('gets no note if it passes, or fails in another function', () => {
    expect(hasTraps(grade({ did: ['later(run)'] }))).toBe(false);
    expect(hasTraps(grade({ status: 'failed', did: ['now()'] }))).toBe(false);
  });
});

it("doesn't take the commit subject in a git conflict marker for another language", () => {
  const at = { file: 'etcd/watch.ts', line: 1, column: 1 };
  const record = createFakeRecord({ problem: { kind: 'syntax', message: '', at } });
  expect(addTraps(record, '>>>>>>> 1a2b3c4 (Sort and filter)', '')).toEqual(record);
});
