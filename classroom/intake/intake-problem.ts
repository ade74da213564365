/** A learner's entry cannot be read at all. The message says what was found; it is shown to the teacher. */
export class IntakeProblem extends Error {
  override readonly name: string = 'IntakeProblem';
}

/** Somebody ended the program that read an entry: that says nothing of the entry, which can be read again. */
export class IntakeInterrupted extends IntakeProblem {
  override readonly name = 'IntakeInterrupted';
}
