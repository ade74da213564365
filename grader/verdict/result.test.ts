import { describe, expect, it } from 'vitest';
import type { Exercise } from '../../exercises/catalog.ts';
import type { RawProblem, RawTest } from '../engine/thread/raw-run.ts';
import { createResultRecord, defaultSeed } from './result.ts';

const info = {
  exercise: { id: 'etcd/store', points: { Put: 60, Get: 40 } } as unknown as Exercise,
  file: 'etcd/store.ts',
  suite: { hash: 'abc', tests: ['Put > a', 'Put > b', 'Get > c'] },
  seed: 7,
  strength: 'bubblewrap',
  durationMs: 12.6,
} as const;

const submission = {
  hash: 'h',
  locate: () => ({ file: 'a\u001b.ts', line: 1, column: 2 }),
  quote: () => 'throw it;',
};

function test(
  id: string,
  status: RawTest['status'] = 'passed',
  overrides: Partial<RawTest> = {},
): RawTest {
  const emptyDetails = { did: [], expected: null, received: null, message: '', stack: null };
  const group = id.split(' > ')[0]!;
  return { id, group, name: id, status, output: '', random: false, ...emptyDetails, ...overrides };
}

const allPassed = [test('Put > a'), test('Put > b'), test('Get > c')];
const createRecord = (tests: RawTest[], problem: RawProblem | null = null) =>
  createResultRecord(info, {
    run: { tests, problem, boxesEnded: 0, sandboxesLost: 0 },
    submission,
  });

describe('the verdict', () => {
  it('is a pass with full points when every test passed', () => {
    expect(createRecord(allPassed)).toMatchObject({
      status: 'passed',
      points: 100,
      maxPoints: 100,
    });
  });

  it('is a failure with the points that the groups earned', () => {
    const tests = [test('Put > a'), test('Put > b', 'failed'), test('Get > c')];
    expect(createRecord(tests)).toMatchObject({
      status: 'failed',
      points: 70,
      groups: [
        { group: 'Put', earned: 30, worth: 60 },
        { group: 'Get', earned: 40, worth: 40 },
      ],
    });
  });

  it('is a timeout when a test timed out', () => {
    expect(createRecord([test('Put > a', 'timed-out'), ...allPassed.slice(1)]).status).toBe(
      'timed-out',
    );
  });

  it("isn't a pass when a test didn't run", () => {
    expect(createRecord([...allPassed.slice(0, 2), test('Get > c', 'not-run')]).status).toBe(
      'failed',
    );
  });

  it.each<[string, RawTest[]]>([
    ['nothing ran', []],
    ['a test is missing', allPassed.slice(1)],
    ['a test ran twice', [...allPassed, test('Get > c')]],
    ['an unknown test ran', [...allPassed, test('Get > extra')]],
    ['one test ran in place of another', [...allPassed.slice(0, 2), test('Get > other')]],
  ])('is an engine error without points when %s', (_, tests) => {
    expect(createRecord(tests)).toMatchObject({
      status: 'error',
      points: 0,
      problem: { kind: 'engine' },
      tests: [],
    });
  });

  it.each<[RawProblem['kind'], string]>([
    ['load', 'failed'],
    ['timed-out', 'timed-out'],
    ['no-box', 'not-gradable'],
    ['overloaded', 'error'],
  ])('maps the problem %s to the status %s', (kind, status) => {
    const tests = allPassed.map(({ id }) => test(id, 'not-run'));
    expect(createRecord(tests, { kind, message: 'm', stack: null })).toMatchObject({
      status,
      points: 0,
    });
  });

  it('is not-gradable, rather than a failure, when the sandbox becomes unavailable midway', () => {
    const tests = [test('Put > a'), test('Put > b'), test('Get > c', 'not-run')];
    const record = createRecord(tests, { kind: 'no-box', message: 'm', stack: null });
    expect(record).toMatchObject({ status: 'not-gradable', points: 0 });
  });

  it("is an error when the engine fails, and a failure when the file can't be read", () => {
    expect(createResultRecord(info, { internalError: 'oops', submission }).status).toBe('error');
    const problem = { kind: 'missing', message: 'not there', at: null };
    expect(createResultRecord(info, { problem })).toMatchObject({ status: 'failed', problem });
  });
});

describe('the strings in a record', () => {
  it('have terminal control characters escaped in every field', () => {
    const texts = {
      expected: 'e\u001b',
      received: 'r\u001b',
      message: 'm\u001b',
      output: 'o\u001b',
    };
    const record = createRecord([
      test('Put > a', 'failed', { ...texts, did: ['d\u001b'], stack: 's' }),
      ...allPassed.slice(1),
    ]);
    expect(record.tests[0]!.at!.file).toBe('a\\u001b.ts');
    expect(Object.values(record.tests[0]!).flat().join()).not.toContain('\u001b');
  });

  it('are truncated if they are huge', () => {
    const huge = 'x'.repeat(1_000_000);
    const texts = { expected: huge, received: huge, message: huge, output: huge, did: [huge] };
    const record = createRecord([test('Put > a', 'failed', texts), ...allPassed.slice(1)]);
    expect(JSON.stringify(record).length).toBeLessThan(40_000);
  });
});

it('derives the default seed from the suite hash', () => {
  expect(defaultSeed('ffffffff0000')).toBe(0x7fffffff);
  expect(defaultSeed('00000010abcd')).toBe(16);
});
