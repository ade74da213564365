import type { GradebookRow } from '../../../points/gradebook/gradebook.ts';
import type { KnownNames } from '../../../store/known-names.ts';
import type { LineNotes } from '../notes.ts';

/** The teacher's options for filling grades into an existing table. */
export interface FillOptions {
  /** The table to fill in. `path` is only used in messages. */
  readonly into?: { readonly bytes: Uint8Array; readonly path: string } | undefined;
  /** The header of the grade column, if the assignment's title doesn't identify it. */
  readonly column?: string | undefined;
  readonly sheet?: string | undefined;
  /** The maximum points in that column. */
  readonly outOf?: number | undefined;
}

/** The file to fill grades into, with its options. */
export interface TableFile extends Omit<FillOptions, 'into'> {
  readonly bytes: Uint8Array;
  readonly path: string;
  readonly zeros?: boolean | undefined;
  readonly lineNotes?: LineNotes;
  /**
   * Students who get no grade written. They're still matched, so that their rows aren't mistaken
   * for those of students with the same name.
   */
  readonly others?: readonly GradebookRow[];
  getNames(learner: GradebookRow['learner']): KnownNames;
}

/** A student with everything that can identify them in a table. */
export type Student = GradebookRow['learner'] & KnownNames & { readonly row: GradebookRow };

/** Lists the students to look for in a table, including those who get no grade. */
export function listStudents(
  rows: readonly GradebookRow[],
  { getNames, others = [] }: TableFile,
): Student[] {
  return [...rows, ...others].map((row) => ({ ...row.learner, ...getNames(row.learner), row }));
}
