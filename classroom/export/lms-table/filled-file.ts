import type { GradebookRow } from '../../gradebook/gradebook.ts';
import type { KnownNames } from './known-names.ts';

/** What a teacher can say about the table that is to be filled in. */
export interface FillOptions {
  /** The header of the assignment's column, where the title does not decide it. */
  readonly column?: string | undefined;
  readonly sheet?: string | undefined;
  /** The full points in that column. */
  readonly outOf?: number | undefined;
}

/** The table that is to be filled in. */
export interface FilledFile extends FillOptions {
  readonly bytes: Uint8Array;
  readonly path: string;
  readonly zeros?: boolean | undefined;
  /** Learners of the class who get nothing written. Their rows must not be taken for a namesake's. */
  readonly others?: readonly GradebookRow[];
  namesOf(learner: GradebookRow['learner']): KnownNames;
}
