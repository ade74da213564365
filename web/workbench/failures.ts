import { join } from 'node:path';
import type { LearnerContext } from '../../bin/index.ts';
import {
  evaluateSteps,
  getExerciseSteps,
  isFailure,
  maskLaterFailures,
  type ResultRecord,
} from '../../grader/index.ts';
import { getPassedSteps } from '../../learner/index.ts';

/** A test failure or load error at a line of a file. */
export interface Failure {
  readonly path: string;
  readonly line: number;
  readonly message: string;
}

/**
 * Lists a verdict's failures that have a location, at most one per line. As in the terminal UI,
 * failures in later steps are hidden.
 */
export function listFailures(record: ResultRecord, context: LearnerContext): Failure[] {
  const steps = getExerciseSteps(context.exercise(record.exercise));
  const passedSteps = getPassedSteps(
    context.requiredSession.progress.read(),
    record.exercise,
    steps,
  );
  const stepResults = evaluateSteps(steps, record.tests, passedSteps);
  const tests = maskLaterFailures(stepResults, record.tests).filter(isFailure);
  const located = [...(record.problem ? [record.problem] : []), ...tests].flatMap(
    ({ at, message }) =>
      at ? [{ path: join(context.path, at.file), line: at.line, message }] : [],
  );
  return located.filter(
    (failure) =>
      failure === located.find(({ path, line }) => path === failure.path && line === failure.line),
  );
}
