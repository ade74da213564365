/**
 * A problem with the user's machine that stops the course from working, as opposed to a bug in
 * learner code or in the course.
 */
export class MachineFault extends Error {
  override readonly name = 'MachineFault';
  /**
   * `what` describes the problem, and `fix` explains how to solve it with one command. The message
   * includes both because some callers show only the message.
   */
  constructor(
    readonly what: string,
    readonly fix: string,
  ) {
    super(`${what}\n${fix}`);
  }
}
