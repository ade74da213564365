/**
 * Thrown when a simulation can't be played because one of its parts is unavailable. `fix` tells the
 * user what to do.
 */
export class MissingPartError extends Error {
  override readonly name = 'PartMissing';
  constructor(
    message: string,
    readonly fix: string,
    /** True if it is the learner's file that can't be loaded. */
    readonly isLearnerFile: boolean,
  ) {
    super(message);
  }
}
