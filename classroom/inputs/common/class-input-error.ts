import { formatOutOption } from './out-option.ts';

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

/** Thrown when a command needs a graded class, and the folder `out` has none. */
export class NoClassError extends ClassInputError {
  constructor(out: string) {
    super(
      `${out} doesn't contain a graded class yet.`,
      `Grade one first: npx course class grade DIR --assignment FILE ${formatOutOption(out)}`,
    );
  }
}
