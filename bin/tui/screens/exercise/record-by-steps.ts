import {
  type EvaluatedStep,
  evaluateSteps,
  getExerciseSteps,
  maskLaterFailures,
} from '../../../../grader/index.ts';
import { workedSteps } from '../../../../learner/index.ts';
import type { ResultRecord } from '../../ports.ts';
import { lookUpExercise, type ScreenContext } from '../../session/world.ts';

/** A verdict for who writes the exercise step by step. */
export interface SteppedRecord {
  /** Tests of later steps wait in it. */
  readonly record: ResultRecord | null;
  readonly steps: readonly EvaluatedStep[];
}

/** Says how each step stands, and lets the tests of later ones wait. */
export function readBySteps(
  record: ResultRecord | null,
  { outline, progress }: ScreenContext,
): SteppedRecord {
  const exercise = record && lookUpExercise(outline, record.exercise);
  if (!exercise || record.tests.length === 0) return { record, steps: [] };
  const steps = getExerciseSteps(exercise);
  // An exercise of one step needs no words about steps.
  if (steps.length < 2) return { record, steps: [] };
  const judged = evaluateSteps(steps, record.tests, workedSteps(progress, exercise.id, steps));
  return { record: { ...record, tests: maskLaterFailures(judged, record.tests) }, steps: judged };
}
