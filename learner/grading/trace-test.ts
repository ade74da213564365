import type { Exercise } from '../../exercises/index.ts';
import {
  evaluateSteps,
  findFailures,
  type Grader,
  getExerciseSteps,
  type ResultRecord,
  type TestResult,
  translateCall,
} from '../../grader/index.ts';
import { chooseTest } from './choose-test.ts';

/** The result of replaying a failing test, with the steps that it took. */
export interface Trace {
  readonly exercise: string;
  readonly seed: number;
  readonly test: TestResult;
  readonly steps: readonly string[];
}

/** Which test to replay. */
export interface TraceRequest {
  readonly exercise: Exercise;
  readonly root: string;
  /** The test's id or a substring of it. Defaults to the failure that the verdict leads with. */
  readonly test?: string;
  readonly seed?: number;
  readonly signal?: AbortSignal;
}

/**
 * Regrades with tracing and returns the trace of a failing test. Returns the record instead if no
 * matching test failed.
 */
export async function traceTest(
  grader: Grader,
  { test: query, ...request }: TraceRequest,
): Promise<Trace | ResultRecord> {
  const record = await grader.grade({ ...request, trace: true });
  const failed = record.tests.filter(({ trace }) => trace !== undefined);
  const steps = evaluateSteps(getExerciseSteps(request.exercise), record.tests);
  const [leading = failed[0]] = findFailures(steps, failed);
  const test = query === undefined ? leading : chooseTest({ tests: failed }, query);
  if (!test) return record;
  return {
    exercise: record.exercise,
    seed: record.seed,
    test,
    steps: (test.trace ?? []).map(translateCall),
  };
}
