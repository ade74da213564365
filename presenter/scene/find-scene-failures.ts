import type { Exercise } from '../../exercises/index.ts';
import {
  evaluateSteps,
  findFailures,
  getExerciseSteps,
  maskLaterFailures,
  type ResultRecord,
  type Step,
} from '../../grader/index.ts';
import { getVerdictState } from '../exercise/focused-step.ts';
import type { RegradePort } from '../ports/ports.ts';

/** One of a scene's exercises that doesn't pass. */
export interface SceneFailure {
  readonly exercise: Exercise;
  /** The step whose failure the verdict leads with, so that the scene can point to the same. */
  readonly failingStep: Step | undefined;
  /** See `findStepToStart`. */
  readonly nextStep: number | undefined;
}

/**
 * Regrades a scene's exercises and returns those that fail, because a file may have changed
 * since it passed.
 */
export async function findSceneFailures(
  grader: RegradePort,
  exercises: readonly Exercise[],
  signal: AbortSignal,
): Promise<SceneFailure[]> {
  const failures: SceneFailure[] = [];
  for await (const record of grader.regrade(exercises, signal)) {
    if (record.status === 'passed') continue;
    const exercise = exercises.find(({ id }) => id === record.exercise)!;
    failures.push({
      exercise,
      failingStep: findFailingStep(exercise, record),
      nextStep: findStepToStart(exercise, record),
    });
  }
  return failures;
}

/**
 * Returns the number of the step to write next, if the learner hasn't started it, and there are
 * earlier steps that all pass.
 */
export function findStepToStart(
  exercise: Pick<Exercise, 'steps' | 'points'>,
  record: ResultRecord,
): number | undefined {
  const steps = evaluateSteps(getExerciseSteps(exercise), record.tests);
  const next = steps.find(({ state }) => state !== 'works');
  const state = getVerdictState({ ...record, tests: maskLaterFailures(steps, record.tests) });
  return state === 'waiting' && next && next.number > 1 ? next.number : undefined;
}

function findFailingStep(exercise: Exercise, { tests }: ResultRecord): Step | undefined {
  const steps = evaluateSteps(getExerciseSteps(exercise), tests);
  const [failure] = findFailures(steps, tests);
  return failure && steps.find(({ groups }) => groups.includes(failure.group));
}
