import type { Tree } from '../changes.ts';
import { type Arbitrary, listOf, object, oneOf, someOf } from './arbitrary.ts';

/** A kind of object, and the values to write to it. There are few, so that managers collide. */
export interface Kind {
  readonly name: string;
  readonly apiVersions: readonly string[];
  readonly subresources: readonly ('status' | 'scale')[];
  /** What a new object needs to be valid. */
  readonly required: Tree;
  /** The top-level fields other than `metadata` and `status`. */
  readonly fields: Arbitrary<Tree>;
  readonly status?: Arbitrary<Tree>;
  /** The CustomResourceDefinition, unless the kind is built in. */
  readonly definition?: Tree;
}

/** Never runs out, because a second deletion's outcome would then depend on the clock. */
export const longGracePeriodSeconds = 10_000_000;

export const word = oneOf('a', 'b');
export const stringMap = someOf({ x: word, y: oneOf('a', 'b', '') });

/** A list of conditions that is valid for every kind. */
export const conditions = listOf(
  ...['Ready', 'Synced'].map((type) =>
    object({
      type,
      status: oneOf('True', 'False'),
      reason: 'Checked',
      message: word,
      lastTransitionTime: '2020-01-01T00:00:00Z',
    }),
  ),
);
