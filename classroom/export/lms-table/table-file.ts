import type { GradebookRow } from '../../gradebook/gradebook.ts';
import type { KnownNames } from '../../people/known-names.ts';

/** The teacher's options for filling grades into an existing table. */
export interface FillOptions {
  /** The header of the grade column, if the assignment's title doesn't identify it. */
  readonly column?: string | undefined;
  readonly sheet?: string | undefined;
  /** The maximum points in that column. */
  readonly outOf?: number | undefined;
}

/** The file to fill grades into, with its options. */
export interface TableFile extends FillOptions {
  readonly bytes: Uint8Array;
  readonly path: string;
  readonly zeros?: boolean | undefined;
  /**
   * Students who get no grade written. They're still matched, so that their rows aren't mistaken
   * for those of students with the same name.
   */
  readonly others?: readonly GradebookRow[];
  getNames(learner: GradebookRow['learner']): KnownNames;
}
