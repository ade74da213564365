import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import type { GroupMeaning } from '../arrivals/arrival.ts';
import type { Extensions } from '../gradebook/extensions.ts';
import type { GradingRules } from '../gradebook/gradebook.ts';

/** A file that a class was graded with, and a copy for the day when it is gone. */
export interface KeptFile {
  readonly path: string;
  readonly base64: string;
}

/** What a class was last graded with. Paths are absolute. */
export interface SetUp {
  /** Where the output folder was then. */
  readonly out: string;
  /** The folder or archive that the teacher named. */
  readonly submissions: string;
  /** The archive that was unpacked, and its folder in `downloads`. */
  readonly download?: { readonly path: string; readonly hash: string } | undefined;
  readonly roster: (KeptFile & { readonly sheet?: string | undefined }) | null;
  /** Null: the whole course. `isNamed`: by the teacher; otherwise it lay beside the submissions. */
  readonly assignment: (KeptFile & { readonly isNamed: boolean }) | null;
  readonly answers: Readonly<Record<string, string>>;
}

/** What a graded class knows for its next run. */
export interface Recalled {
  /** Null in classes of older versions. */
  readonly setUp: SetUp | null;
  readonly rules: GradingRules;
  readonly hasRoster: boolean;
  readonly groups: GroupMeaning | undefined;
  readonly extensions: Extensions;
}

/** The set-up of a class that is in `out` now. Files that were moved or copied together with it are found in their new place. */
export function followMove(setUp: SetUp, out: string): SetUp {
  const follow = (path: string) => {
    const moved = resolve(out, relative(setUp.out, path));
    return existsSync(moved) ? moved : path;
  };
  const { submissions, download, roster, assignment } = setUp;
  return {
    ...setUp,
    out,
    submissions: follow(submissions),
    download: download && { ...download, path: follow(download.path) },
    roster: roster && { ...roster, path: follow(roster.path) },
    assignment: assignment && { ...assignment, path: follow(assignment.path) },
  };
}
