import { describe, expect, it } from 'vitest';
import { evaluateSteps, findFailures, getCurrentStep, getExerciseSteps } from './steps.ts';

const steps = getExerciseSteps({
  points: { put: 1, get: 1, history: 1, stories: 1 },
  steps: { 'Put and get': ['put', 'get'], 'The past': ['history'], Everything: ['stories'] },
});

type Status = 'passed' | 'failed';
const test = (group: string, status: Status, received: string | null = 'wrong') => ({
  group,
  status,
  received,
  did: [],
});
const getStates = (tests: readonly ReturnType<typeof test>[], passedBefore?: readonly string[]) =>
  evaluateSteps(steps, tests, passedBefore).map(({ state }) => state);

describe("an exercise's steps", () => {
  it('default to its test groups', () => {
    expect(getExerciseSteps({ points: { a: 5, b: 5 }, steps: undefined })).toEqual([
      { number: 1, title: 'a', groups: ['a'] },
      { number: 2, title: 'b', groups: ['b'] },
    ]);
  });

  it('are taken in order, ignoring failures in later ones', () => {
    const tests = [
      test('put', 'passed'),
      test('get', 'passed'),
      test('history', 'failed'),
      test('stories', 'failed'),
    ];
    expect(getStates(tests)).toEqual(['works', 'now', 'later']);
    expect(findFailures(evaluateSteps(steps, tests), tests)).toEqual([tests[2]]);
  });

  it('can be completed early', () => {
    const tests = [test('put', 'failed'), test('get', 'passed'), test('history', 'passed')];
    expect(getStates([...tests, test('stories', 'failed')])).toEqual(['now', 'works', 'later']);
  });

  it('show their failures in order, including those of a later step that used to pass', () => {
    const tests = [
      test('put', 'passed'),
      test('get', 'passed'),
      test('history', 'failed'),
      test('stories', 'failed'),
    ];
    const evaluated = evaluateSteps(steps, tests, ['Everything']);
    expect(evaluated.map(({ state }) => state)).toEqual(['works', 'now', 'broken']);
    expect(getCurrentStep(evaluated, tests)?.number).toBe(2);
    expect(findFailures(evaluated, tests)).toEqual([tests[2], tests[3]]);
  });

  it("don't count as failures while unimplemented", () => {
    const waiting = test('put', 'failed', 'NotImplemented: not implemented yet: step 1: put');
    const evaluated = evaluateSteps(steps, [waiting]);
    expect([
      getCurrentStep(evaluated, [waiting])?.number,
      findFailures(evaluated, [waiting]),
    ]).toEqual([1, []]);
    expect(evaluateSteps(steps, [waiting], ['Put and get'])[0]?.state).toBe('now');
  });
});
