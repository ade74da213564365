import { expect, it } from 'vitest';
import { createFakeRecord, createFakeTest } from '../../grader/verdict/testing/fake-record.ts';
import { findUnstartedStep } from './unstarted-step.ts';

const exercise = { id: 'etcd/counter', points: { One: 40, Two: 60 } };
const separate = 'function a() {\n// TODO step 1\nA }\nfunction b() {\n// TODO step 2\nB }';
const shared = 'function a() {\n// TODO step 1\n// TODO step 2\nA }';

function find(stub: string, source: string, { best = 0, basicCase = {} } = {}) {
  const tests = [
    createFakeTest('One', 'a'),
    createFakeTest('Two', 'b', { status: 'failed', ...basicCase }),
    createFakeTest('Two', 'c', { status: 'failed' }),
  ];
  const history = { stub, source, hasEarned: (points: number) => best >= points };
  return findUnstartedStep(exercise, createFakeRecord({ status: 'failed', tests }), history);
}

it('counts a step as started once its own function is edited, and no sooner', () => {
  expect(find(separate, separate.replace('A', 'x'), { best: 40 })).toBe(2);
  expect(find(separate, separate.replace('B', 'x'))).toBeUndefined();
});

it('counts a step in a shared function as started by the next edit', () => {
  expect(find(shared, shared.replace('A', 'x'), { best: 39 })).toBe(2);
  expect(find(shared, shared.replace('A', 'x'), { best: 40 })).toBeUndefined();
});

it.each([
  ['has lost its TODO', 'function a() { x }', {}],
  ["only shares an older TODO's number", 'function a() {\n// TODO step 2, Three.\nx }', {}],
  ['passes its basic case', shared.replace('A', 'x'), { status: 'passed' }],
  ['crashes', shared.replace('A', 'x'), { received: 'TypeError: x is not iterable' }],
])('shows the failure of a step that %s', (_, source, basicCase) => {
  expect(find(shared, source, { basicCase })).toBeUndefined();
});
