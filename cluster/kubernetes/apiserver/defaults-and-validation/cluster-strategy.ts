import type { ResourceStrategy, Unstructured } from 'course/kit';

/** A strategy with a hook that the HTTP layer calls, rather than the registry. */
export interface ClusterStrategy extends ResourceStrategy {
  /**
   * Sets the defaults that the writer of a decoded object owns. That's all of them, except those
   * that upstream sets later, in an admission plugin or in PrepareForCreate.
   */
  defaultDecoded?(object: Unstructured): Unstructured;
}
