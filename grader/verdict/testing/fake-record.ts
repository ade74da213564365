import type { ResultRecord, TestResult } from '../record.ts';

/** Creates a passed test result, with optional overrides. */
export function createFakeTest(
  group: string,
  name: string,
  overrides: Partial<TestResult> = {},
): TestResult {
  return {
    id: `${group} > ${name}`,
    group,
    name,
    status: 'passed',
    did: [],
    expected: null,
    received: null,
    message: '',
    at: null,
    output: '',
    seed: null,
    ...overrides,
  };
}

/**
 * Creates a result record with two groups of one test each: A passes for 60 points, and B fails for
 * 40.
 */
export function createFakeRecord(overrides: Partial<ResultRecord> = {}): ResultRecord {
  return {
    format: 'course/result/v1',
    exercise: 'etcd/watch',
    submission: { file: 'etcd/watch.ts', hash: 'abc' },
    suite: { hash: 'def' },
    course: { version: '1.0.0' },
    sandbox: 'bubblewrap',
    seed: 7,
    status: 'failed',
    problem: null,
    typeErrors: null,
    points: 60,
    maxPoints: 100,
    durationMs: 40,
    boxesEnded: 0,
    tests: [
      createFakeTest('A', 'one'),
      createFakeTest('B', 'two', { status: 'failed', message: 'No event.' }),
    ],
    ...overrides,
  };
}

/** The exercise that `createFakeRecord` refers to. */
export const fakeExercise = { id: 'etcd/watch', title: 'Watch', points: { A: 60, B: 40 } };
