import { tolerate } from '../../inputs/common/file-errors.ts';

/**
 * Thrown when a student's submission can't be read at all. The message describes the problem and is
 * shown to the teacher.
 */
export class IntakeProblem extends Error {
  override readonly name: string = 'IntakeProblem';
}

/**
 * Thrown when the process reading a submission was killed. That says nothing about the submission,
 * so it can be retried.
 */
export class IntakeInterrupted extends IntakeProblem {
  override readonly name = 'IntakeInterrupted';
}

/** Rethrows an error unless the submission caused it. An interruption or a bug of ours didn't. */
export function assertUnreadable(error: unknown): asserts error is IntakeProblem {
  if (error instanceof IntakeInterrupted || !(error instanceof IntakeProblem)) throw error;
}

export const linkAdvice = "it's a link or a device, not a regular file";

/** Describes why a path in a submission can't be used. Rethrows any other error. */
export function describeBadPath(error: unknown): string {
  tolerate('bad-path', error);
  return `the operating system returned an error (${(error as NodeJS.ErrnoException).code})`;
}
