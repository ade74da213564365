import type { Exercise } from '../../exercises/index.ts';
import {
  evaluateSteps,
  findFailures,
  getExerciseSteps,
  openGrader,
  type ResultRecord,
  type Step,
} from '../../grader/index.ts';

/**
 * Regrades the exercises and returns the first that fails, because a file may have changed since it
 * passed.
 */
export async function findFirstFailing(
  root: string,
  exercises: readonly Exercise[],
  signal: AbortSignal,
): Promise<{ exercise: Exercise; record: ResultRecord } | undefined> {
  const grader = await openGrader();
  try {
    for (const exercise of exercises) {
      const record = await grader.grade({
        exercise,
        root,
        pointsOnly: true,
        owner: root,
        signal,
      });
      if (record.status !== 'passed') return { exercise, record };
    }
    return undefined;
  } finally {
    await grader.close();
  }
}

/** Returns the step whose failure the verdict leads with, so that a scene can point to the same. */
export function findFailingStep(exercise: Exercise, { tests }: ResultRecord): Step | undefined {
  const steps = evaluateSteps(getExerciseSteps(exercise), tests);
  const [failure] = findFailures(steps, tests);
  return failure && steps.find(({ groups }) => groups.includes(failure.group));
}
