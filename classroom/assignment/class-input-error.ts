/**
 * An error in the teacher's input. `message` says which value is wrong and why, and `fix` says what
 * to do about it.
 */
export class ClassInputError extends Error {
  override readonly name = 'ClassInputError';
  constructor(
    message: string,
    readonly fix: string,
  ) {
    super(message);
  }
}
