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
