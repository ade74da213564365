/**
 * A mistake by the user, reported with exit code 2. The message says what happened, including the
 * actual value, and `fix` says what to do.
 */
export class UsageError extends Error {
  override readonly name = 'UsageError';
  constructor(
    message: string,
    readonly fix: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}
