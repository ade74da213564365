import type { Exercise } from '../../exercises/index.ts';
import {
  evaluateSteps,
  findFailures,
  getExerciseSteps,
  type ResultRecord,
  type Step,
} from '../../grader/index.ts';
import type { RegradePort } from '../ports/ports.ts';

/** One of a scene's exercises that doesn't pass. */
export interface SceneFailure {
  readonly exercise: Exercise;
  /** The step whose failure the verdict leads with, so that the scene can point to the same. */
  readonly step: Step | undefined;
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
    failures.push({ exercise, step: findFailingStep(exercise, record) });
  }
  return failures;
}

function findFailingStep(exercise: Exercise, { tests }: ResultRecord): Step | undefined {
  const steps = evaluateSteps(getExerciseSteps(exercise), tests);
  const [failure] = findFailures(steps, tests);
  return failure && steps.find(({ groups }) => groups.includes(failure.group));
}
