import {
  getAwaitedStep,
  isFailure,
  type ResultRecord,
  type TestResult,
} from '../../../grader/index.ts';
import type { GradebookColumn } from '../../inputs/assignment/grading-rules.ts';
import { isDecided } from './cell.ts';
import { type Gradebook, hasGrade } from './gradebook.ts';

/** Class-wide statistics for one test. */
export interface TestSummary {
  readonly group: string;
  readonly name: string;
  /** The number of students whose code failed the test. */
  readonly wrong: number;
  readonly timedOut: number;
  /** The number of students who haven't written the code that the test needs. */
  readonly unwritten: number;
}

/** Counts the students who failed a test, including timeouts. */
export function countFailed({ wrong, timedOut }: TestSummary): number {
  return wrong + timedOut;
}

/**
 * Class-wide statistics for one exercise. Counts are numbers of students, excluding excused ones.
 */
export interface ExerciseSummary {
  readonly column: GradebookColumn;
  readonly submitted: number;
  readonly passed: number;
  /** The mean over graded submissions, or null if there are none. */
  readonly meanPoints: number | null;
  /** The tests that at least one student failed or hasn't implemented, most failures first. */
  readonly hardest: readonly TestSummary[];
}

/**
 * Accumulates test results for one exercise. Add each job's record with the number of students who
 * share that job.
 */
export class TestTally {
  private readonly tests = new Map<
    string,
    { group: string; name: string; wrong: number; timedOut: number; unwritten: number }
  >();

  add(record: ResultRecord, learners: number): void {
    for (const test of record.tests) {
      const outcome = classifyTest(test);
      if (outcome === null) continue;
      const { id, group, name } = test;
      const summary = this.tests.get(id) ?? { group, name, wrong: 0, timedOut: 0, unwritten: 0 };
      summary[outcome] += learners;
      this.tests.set(id, summary);
    }
  }

  /** The tests that at least one student failed or hasn't implemented, most failures first. */
  get hardest(): TestSummary[] {
    return [...this.tests.values()].sort(
      (a, b) => countFailed(b) - countFailed(a) || b.unwritten - a.unwritten,
    );
  }
}

function classifyTest(test: TestResult): 'wrong' | 'timedOut' | 'unwritten' | null {
  if (getAwaitedStep(test) !== null) return 'unwritten';
  if (!isFailure(test)) return null;
  return test.status === 'timed-out' ? 'timedOut' : 'wrong';
}

/** Computes the class-wide statistics for an exercise. */
export function summarizeExercise(
  { rows, rules }: Gradebook,
  column: GradebookColumn,
  tally: TestTally,
): ExerciseSummary {
  const index = rules.exercises.indexOf(column);
  const cells = rows.filter(({ excused }) => !excused).map(({ cells }) => cells[index]!);
  const submitted = cells.filter(({ status }) => status !== 'not-submitted');
  const graded = submitted.filter(isDecided);
  return {
    column,
    submitted: submitted.length,
    passed: cells.filter(({ status }) => status === 'passed').length,
    meanPoints:
      graded.length === 0
        ? null
        : graded.reduce((sum, { points }) => sum + points, 0) / graded.length,
    hardest: tally.hardest,
  };
}

/**
 * Returns a histogram of graded students' totals, in ten buckets of 10% each. The last bucket
 * includes full marks.
 */
export function getScoreHistogram({ rows, of }: Gradebook): number[] {
  const buckets = Array<number>(10).fill(0);
  for (const { total } of rows.filter(hasGrade)) {
    const share = of === 0 ? 0 : total / of;
    buckets[Math.min(9, Math.max(0, Math.floor(share * 10)))]! += 1;
  }
  return buckets;
}
