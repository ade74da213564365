import type { ResultRecord } from '../verdict/record.ts';
import { type GroupPoints, listGroupPoints } from '../verdict/rules/group-points.ts';
import { getTestsState, type TestsState } from '../verdict/rules/test-state.ts';

/** The exercise metadata that a report needs. */
export interface ReportedExercise {
  readonly id: string;
  readonly title: string;
  /** Group title -> points, in suite order. */
  readonly points: Readonly<Record<string, number>>;
}

/** An exercise together with its result record. */
export interface GradedExercise {
  readonly exercise: ReportedExercise;
  readonly record: ResultRecord;
}

/**
 * Returns true if everything implemented so far is correct, but some steps aren't implemented yet.
 */
export function isInProgress({ status, tests }: ResultRecord): boolean {
  return status === 'failed' && getTestsState(tests) === 'waiting';
}

/** A test group's results and points. */
export interface GroupRow extends GroupPoints {
  readonly state: TestsState;
  readonly passedCount: number;
  readonly testCount: number;
}

/** Returns one row per group, in suite order. */
export function getGroupRows({ exercise, record }: GradedExercise): GroupRow[] {
  return listGroupPoints(record, exercise.points).map((points) => {
    const tests = record.tests.filter(({ group }) => group === points.group);
    const passedCount = tests.filter(({ status }) => status === 'passed').length;
    return { ...points, state: getTestsState(tests), passedCount, testCount: tests.length };
  });
}
