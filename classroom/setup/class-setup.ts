import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import type { StoredAnswers } from '../assignment/answers.ts';
import type { Trimmed } from '../assignment/roster-sheet.ts';

/** A file that a class was graded with. */
export interface RememberedFile {
  readonly path: string;
  /** The hash of a later version that's for another week. The class ignores that version. */
  readonly declined?: string | undefined;
}

/** Such a file, with the class's own copy. */
export interface SavedFile extends RememberedFile {
  readonly base64: string;
  /** Only a roster is trimmed. Without this, the copy is the whole file. */
  readonly trimmed?: Trimmed | undefined;
}

/**
 * The inputs of a class's last run, stored as JSON so that the next run can reuse them. Paths are
 * absolute.
 */
export interface ClassSetup {
  /** The output folder's location at the time. */
  readonly out: string;
  /** The folder or archive that the teacher passed. */
  readonly submissions: string;
  /** The archive that was unpacked. `hash` names its folder under `downloads`. */
  readonly download?: (RememberedFile & { readonly hash: string }) | undefined;
  readonly roster: (SavedFile & { readonly sheet?: string | undefined }) | null;
  /**
   * Null means the whole course. `isNamed` is true if the teacher passed the file, and false if it
   * was found next to the submissions.
   */
  readonly assignment: (SavedFile & { readonly isNamed: boolean }) | null;
  readonly answers: StoredAnswers;
}

/**
 * Adjusts a setup's paths for a class that's now in `out`, so that files moved or copied along with
 * it are still found.
 */
export function relocateSetup(setup: ClassSetup, out: string): ClassSetup {
  const relocate = (path: string) => {
    const moved = resolve(out, relative(setup.out, path));
    return existsSync(moved) ? moved : path;
  };
  const { submissions, download, roster, assignment } = setup;
  return {
    ...setup,
    out,
    submissions: relocate(submissions),
    download: download && { ...download, path: relocate(download.path) },
    roster: roster && { ...roster, path: relocate(roster.path) },
    assignment: assignment && { ...assignment, path: relocate(assignment.path) },
  };
}
