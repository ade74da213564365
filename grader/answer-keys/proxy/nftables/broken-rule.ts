/** A failure that its message explains in full, with no expected value to show. */
export class BrokenRule extends Error {
  override readonly name = 'AssertionError';
}
