import type { ExerciseMetadata } from '../../../exercises/index.ts';
import { sum } from '../../../platform/index.ts';
import { haveAllPassed, isFailure, listFailures, type TestOutcome } from './test-state.ts';

/**
 * One step of an exercise, about ten minutes of work. Its test groups pass once it is implemented.
 */
export interface Step {
  /** Starts at 1, matching the stub's `TODO step 1`. */
  readonly number: number;
  readonly title: string;
  readonly groups: readonly string[];
}

/**
 * `works`: all its tests pass. `broken`: it passed before and fails now. `now`: the first step that
 * has never passed, or one whose code makes an earlier step fail. `later`: any other step, whose
 * tests count as waiting whatever their result.
 */
export type StepState = 'works' | 'broken' | 'now' | 'later';

/** A step with its state in one grading. */
export interface EvaluatedStep extends Step {
  readonly state: StepState;
}

type GroupedTest = TestOutcome & { readonly group: string };

/** Returns an exercise's steps. If exercise.json defines none, each test group is a step. */
export function getExerciseSteps({
  steps,
  points,
}: Pick<ExerciseMetadata, 'steps' | 'points'>): Step[] {
  const named = steps ?? Object.fromEntries(Object.keys(points).map((group) => [group, [group]]));
  return Object.entries(named).map(([title, groups], i) => ({ number: i + 1, title, groups }));
}

/** What an estimate of a step's time needs to know about its exercise. */
export type ExerciseEffort = Pick<ExerciseMetadata, 'minutes' | 'points'>;

/** Estimates the minutes for some test groups, from their share of the exercise's points. */
export function estimateMinutes(
  { minutes, points }: ExerciseEffort,
  groups: readonly string[],
): number {
  const share = sum(groups.map((group) => points[group] ?? 0)) / sum(Object.values(points));
  return Math.max(1, Math.round(minutes * share));
}

/**
 * Determines each step's state. `passedBefore` has the titles of the steps that have passed before.
 */
export function evaluateSteps(
  steps: readonly Step[],
  tests: readonly GroupedTest[],
  passedBefore: readonly string[] = [],
): EvaluatedStep[] {
  let isNext = true;
  return steps.map((step) => {
    const stepTests = tests.filter(({ group }) => step.groups.includes(group));
    if (haveAllPassed(stepTests)) return { ...step, state: 'works' };
    // Restoring the stub isn't a regression: those tests are waiting, not failing.
    if (passedBefore.includes(step.title) && stepTests.some(isFailure))
      return { ...step, state: 'broken' };
    const state = isNext || stepTests.some(({ isRootCause }) => isRootCause) ? 'now' : 'later';
    isNext = false;
    return { ...step, state };
  });
}

/**
 * Returns the step that the learner should look at: the one with the leading failure, or else the
 * next one to write. Returns undefined if all pass.
 */
export function getCurrentStep(
  steps: readonly EvaluatedStep[],
  tests: readonly GroupedTest[],
): EvaluatedStep | undefined {
  const [failure] = findFailures(steps, tests);
  return steps.find(({ groups, state }) =>
    failure ? groups.includes(failure.group) : state === 'now',
  );
}

/** Returns the failures in the steps that the learner has reached, in the order to fix them. */
export function findFailures<Test extends GroupedTest>(
  steps: readonly EvaluatedStep[],
  tests: readonly Test[],
): Test[] {
  return listFailures(maskLaterFailures(steps, tests));
}

/**
 * Returns the tests as the learner sees them: failures in later steps are shown as waiting, as if
 * the step threw NotImplemented. A timeout stays visible, because it decides the verdict's status
 * and can keep other tests in its group from running.
 */
export function maskLaterFailures<Test extends GroupedTest>(
  steps: readonly EvaluatedStep[],
  tests: readonly Test[],
): Test[] {
  return tests.map((test) => {
    const step = steps.find(({ groups }) => groups.includes(test.group));
    if (step?.state !== 'later' || test.status !== 'failed') return test;
    const received = `NotImplemented: not implemented yet: step ${step.number}: ${step.title}`;
    return {
      ...test,
      did: [],
      expected: null,
      received,
      differences: [],
      message: '',
      code: '',
      output: '',
    };
  });
}
