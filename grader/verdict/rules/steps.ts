import type { ExerciseMetadata } from '../../../exercises/index.ts';
import { isFailure, type Outcome } from './judge-tests.ts';

/** One step of an exercise, about ten minutes of work. Its groups of tests pass once the step is written. */
export interface Step {
  /** Counted from 1, as the stub's `TODO step 1`. */
  readonly number: number;
  readonly title: string;
  readonly groups: readonly string[];
}

/**
 * `works`: all its tests pass. `broken`: it worked before, and does not now. `now`: the first one that never worked. `later`:
 * all others. Tests of a later step wait, whatever they gave.
 */
export type StepStanding = 'works' | 'broken' | 'now' | 'later';

/** A step, and how it stands in a grading. */
export interface JudgedStep extends Step {
  readonly standing: StepStanding;
}

type GroupedTest = Outcome & { readonly group: string };

/** The steps of an exercise. Without any in exercise.json, each group of tests is one. */
export function stepsOf({ steps, points }: Pick<ExerciseMetadata, 'steps' | 'points'>): Step[] {
  const named = steps ?? Object.fromEntries(Object.keys(points).map((group) => [group, [group]]));
  return Object.entries(named).map(([title, groups], i) => ({ number: i + 1, title, groups }));
}

/** Says how each step stands. `worked` names the steps that have worked before. */
export function judgeSteps(
  steps: readonly Step[],
  tests: readonly GroupedTest[],
  worked: readonly string[] = [],
): JudgedStep[] {
  let isNext = true;
  return steps.map((step) => {
    const own = tests.filter(({ group }) => step.groups.includes(group));
    if (own.length > 0 && own.every(({ status }) => status === 'passed'))
      return { ...step, standing: 'works' };
    // Who puts the stub back has broken nothing: its tests wait.
    if (worked.includes(step.title) && own.some(isFailure)) return { ...step, standing: 'broken' };
    const standing = isNext ? 'now' : 'later';
    isNext = false;
    return { ...step, standing };
  });
}

/** The step that the learner should look at: one that broke, before the next one. Undefined when all work. */
export function stepInFront(steps: readonly JudgedStep[]): JudgedStep | undefined {
  return (
    steps.find(({ standing }) => standing === 'broken') ??
    steps.find(({ standing }) => standing === 'now')
  );
}

/** The tests that failed and that the learner has come to: those of later steps wait. */
export function findFailures<Test extends GroupedTest>(
  steps: readonly JudgedStep[],
  tests: readonly Test[],
): Test[] {
  const reached = steps
    .filter(({ standing }) => standing === 'broken' || standing === 'now')
    .sort((a, b) => Number(b.standing === 'broken') - Number(a.standing === 'broken'));
  return reached.flatMap(({ groups }) =>
    tests.filter((test) => groups.includes(test.group) && isFailure(test)),
  );
}

/**
 * The tests as the learner sees them: those of later steps wait for their step, whatever they gave, as if it threw NotImplemented.
 */
export function holdBackLaterTests<Test extends GroupedTest>(
  steps: readonly JudgedStep[],
  tests: readonly Test[],
): Test[] {
  return tests.map((test) => {
    const step = steps.find(({ groups }) => groups.includes(test.group));
    const isDecided = test.status === 'passed' || test.status === 'not-run';
    if (step?.standing !== 'later' || isDecided) return test;
    const received = `NotImplemented: not implemented yet: step ${step.number}: ${step.title}`;
    return {
      ...test,
      status: 'failed',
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
