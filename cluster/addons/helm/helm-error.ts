/** An error in a chart or in the user's request. Nothing was changed unless the message says so. */
export class HelmError extends Error {
  override readonly name: string = 'HelmError';

  constructor(
    message: string,
    /** What the user should do next. */
    readonly fix: string,
  ) {
    super(message);
  }
}
