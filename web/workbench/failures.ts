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

/** Something that went wrong on a line of a file. */
export interface Failure {
  readonly path: string;
  readonly line: number;
  readonly message: string;
}

/** The failures of a verdict that have a place, the first for each line. Those of later steps are left out, as on the screen. */
export function listFailures(record: ResultRecord, desk: LearnerContext): Failure[] {
  const steps = getExerciseSteps(desk.exercise(record.exercise));
  const worked = getPassedSteps(desk.requiredSession.progress.read(), record.exercise, steps);
  const judged = evaluateSteps(steps, record.tests, worked);
  const tests = maskLaterFailures(judged, record.tests).filter(isFailure);
  const placed = [...(record.problem ? [record.problem] : []), ...tests].flatMap(
    ({ at, message }) => (at ? [{ path: join(desk.path, at.file), line: at.line, message }] : []),
  );
  return placed.filter(
    (one) => one === placed.find(({ path, line }) => path === one.path && line === one.line),
  );
}
