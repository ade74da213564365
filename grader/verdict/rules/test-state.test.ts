import { NotImplemented } from 'course/kit';
import { expect, it } from 'vitest';
import { findNextStep, getAwaitedStep, getTestsState, isFailure } from './test-state.ts';

const passed = { status: 'passed', did: [], received: null } as const;
const wrong = { status: 'failed', did: ['put(1) -> 2'], received: '2' } as const;
const notRun = { status: 'not-run', did: [], received: null } as const;
const failAtStep = (step: string) => {
  const { name, message } = new NotImplemented(step);
  return { status: 'failed', did: [], received: `${name}: ${message}` } as const;
};

it('finds the awaited step even if the test expected another error', () => {
  const { received } = failAtStep('step 4: deleteRange');
  expect(getAwaitedStep({ status: 'failed', did: [], received })).toBe('step 4: deleteRange');
  for (const text of [
    `an error: ${received}`,
    `{ error: ${received} }`,
    `[${received}]`,
    `{\n  error: ${received},\n}`,
  ])
    expect(getAwaitedStep({ status: 'failed', did: [], received: text })).toBe(
      'step 4: deleteRange',
    );
});

it('finds the awaited step even if the suite caught the error', () => {
  const { received } = failAtStep('step 4: filter');
  const did = ['new Store()', `filter([{ name: "a" }]) -> threw ${received}`];
  expect(getAwaitedStep({ status: 'failed', did, received: null })).toBe('step 4: filter');
  expect(getAwaitedStep({ status: 'passed', did, received: null })).toBeNull();
});

it("doesn't mistake other errors or quoted strings for an awaited step", () => {
  for (const received of [
    null,
    'TypeError: not implemented yet: step 4',
    '"NotImplemented: not implemented yet: step 4"',
  ])
    expect(getAwaitedStep({ status: 'failed', did: [], received })).toBeNull();
});

it('counts only implemented code as failing', () => {
  expect([passed, notRun, failAtStep('step 1: put'), wrong].map(isFailure)).toEqual([
    false,
    false,
    false,
    true,
  ]);
});

it('reports tests as waiting as long as no implemented code fails', () => {
  expect(getTestsState([passed, passed])).toBe('passed');
  expect(getTestsState([passed, failAtStep('step 1: put')])).toBe('waiting');
  expect(getTestsState([wrong, failAtStep('step 1: put')])).toBe('wrong');
  expect(getTestsState([passed, notRun])).toBe('wrong');
  expect(getTestsState([])).toBe('wrong');
});

it('picks the next step by step number, not by test order', () => {
  const tests = ['step 10: write', 'step 2: put', 'step 2: range', 'step 2: put'].map(failAtStep);
  expect(findNextStep(tests)).toBe('step 2: put, range');
  expect(findNextStep([passed, wrong])).toBeNull();
});
