/**
 * A mistake in a suite, such as a feature that the runner lacks. It ends the run without a verdict.
 * Its stack points into the compiled suite.
 */
export class SuiteError extends Error {
  override readonly name = 'SuiteError';

  constructor(message: string, stack?: string) {
    super(message);
    if (stack !== undefined) this.stack = stack;
  }
}

let firstRaised: SuiteError | undefined;

/**
 * Throws a SuiteError and remembers it, since `toThrow` or the learner's code may catch it. The run
 * only asks `takeSuiteError`, so nothing that the learner's code throws can pass for one.
 */
export function raiseSuiteError(message: string): never {
  const error = new SuiteError(message);
  firstRaised ??= error;
  throw error;
}

/** Returns the first error that was raised since the last call. */
export function takeSuiteError(): SuiteError | undefined {
  const error = firstRaised;
  firstRaised = undefined;
  return error;
}
