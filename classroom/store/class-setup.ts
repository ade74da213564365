import { existsSync, statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import * as v from 'valibot';
import { TrimmedSchema } from '../inputs/assignment/roster-sheet.ts';
import { isForbidden } from '../inputs/common/file-errors.ts';
import { listOf } from '../inputs/common/stored-json.ts';

const RememberedFileSchema = v.object({
  path: v.string(),
  /** The hash of a later version that's for another week. The class ignores that version. */
  declined: v.optional(v.string()),
});

const SavedFileSchema = v.object({
  ...RememberedFileSchema.entries,
  base64: v.string(),
  /** Only a roster is trimmed. Without this, the copy is the whole file. */
  trimmed: v.optional(TrimmedSchema),
});

const SavedRosterSchema = v.object({ ...SavedFileSchema.entries, sheet: v.optional(v.string()) });

export const ClassSetupSchema = v.object({
  /** The output folder's location at the time. */
  out: v.string(),
  /** The folder or archive that the teacher passed. */
  submissions: v.string(),
  /** The archive that was unpacked. `hash` names its folder under `downloads`. */
  download: v.optional(v.object({ ...RememberedFileSchema.entries, hash: v.string() })),
  roster: v.nullable(SavedRosterSchema),
  /** The roster from before the teams last changed. */
  previousRoster: v.optional(SavedRosterSchema),
  /**
   * Null means the whole course. `isNamed` is true if the teacher passed the file, and false if it
   * was found next to the submissions.
   */
  assignment: v.nullable(v.object({ ...SavedFileSchema.entries, isNamed: v.boolean() })),
  answers: v.record(v.string(), v.union([v.string(), listOf(v.string())])),
});

/** A file that a class was graded with. */
export type RememberedFile = Readonly<v.InferOutput<typeof RememberedFileSchema>>;

/** Such a file, with the class's own copy. */
export type SavedFile = Readonly<v.InferOutput<typeof SavedFileSchema>>;

/** The inputs of a class's last run, stored so that the next run can reuse them. Paths are absolute. */
export type ClassSetup = Readonly<v.InferOutput<typeof ClassSetupSchema>>;

/**
 * Adjusts a setup's paths for a class that's now in `out`, so that files moved or copied along with
 * it are still found.
 */
export function relocateSetup(setup: ClassSetup, out: string): ClassSetup {
  const relocate = (path: string) => {
    const moved = resolve(out, relative(setup.out, path));
    return existsSync(moved) || isOutOfReach(path) ? moved : path;
  };
  const { submissions, download, roster, previousRoster, assignment } = setup;
  return {
    ...setup,
    out,
    submissions: relocate(submissions),
    download: download && { ...download, path: relocate(download.path) },
    roster: roster && { ...roster, path: relocate(roster.path) },
    previousRoster: previousRoster && { ...previousRoster, path: relocate(previousRoster.path) },
    assignment: assignment && { ...assignment, path: relocate(assignment.path) },
  };
}

/** A colleague's copy has to do without the files in the teacher's private folders. */
function isOutOfReach(path: string): boolean {
  try {
    return !statSync(path);
  } catch (error) {
    return isForbidden(error);
  }
}
