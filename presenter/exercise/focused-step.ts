import {
  type EvaluatedStep,
  getCurrentStep,
  getTestsState,
  listFailures,
  type ResultRecord,
  type TestResult,
  type TestsState,
} from '../../grader/index.ts';
import type { SteppedRecord } from './evaluate-by-steps.ts';

/** Returns the step that the headline and the brief focus on. */
export function getFocusedStep({ record, steps }: SteppedRecord): EvaluatedStep | undefined {
  return getCurrentStep(steps, record?.tests ?? []);
}

/** Returns the failure to open. A step that hasn't been started is a task, and has none. */
export function firstFailure({ tests, unstartedStep }: ResultRecord): TestResult | undefined {
  return unstartedStep ? undefined : listFailures(tests)[0];
}

/** Returns the state of all tests. Those of a step that hasn't been started are waiting. */
export function getVerdictState({ tests, unstartedStep }: ResultRecord): TestsState {
  return unstartedStep ? 'waiting' : getTestsState(tests);
}
