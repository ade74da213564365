/**
 * Thrown when a check can't test something in this environment and must not guess. The message
 * starts with "The check can't ..." and says what to do.
 */
export class CannotTestError extends Error {}

/**
 * Converts the error into the check's message, and rethrows any other error. Pass it to `catch`.
 */
export function describeCannotTest(error: unknown): string {
  if (error instanceof CannotTestError) return error.message;
  throw error;
}
