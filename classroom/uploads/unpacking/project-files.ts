// The rules for a final project's files, which `hand-in` and a class share.
import { isProjectCode } from '../../../grader/index.ts';
import { projectExercise } from '../../inputs/assignment/project.ts';
import { getStub } from './exercise-files/stubs.ts';
import { intakeLimits } from './intake-limits.ts';

/** Leaves room for the course's exercises within the limit of a submission. */
export const maxProjectFiles = 400;
export const maxProjectFileBytes: number = intakeLimits.fileBytes;

/** Uses git's test. A marker has to be able to read everything that runs. */
export function isBinary(content: Buffer): boolean {
  return content.includes(0);
}

/**
 * Returns whether a project is as the course created it, apart from installed packages and notes.
 * `script` is the text of its `run`.
 */
export function isUntouchedProject(script: string, paths: Iterable<string>): boolean {
  const isStub = script.replaceAll('\r\n', '\n') === getStub(projectExercise).text;
  return isStub && ![...paths].some(isProjectCode);
}
