import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import type { StoredAnswers } from '../assignment/answers.ts';
import type { GroupMeaning } from '../discovery/class-submissions.ts';
import { type Extensions, listExtensions } from '../gradebook/extensions.ts';
import type { GradingRules } from '../gradebook/grading-rules.ts';
import { hasClass, openStoreInPlace, type StoreOptions } from '../store/open-store.ts';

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
  readonly answers: StoredAnswers;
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

/** What the class in a folder knows for its next run; null where none was graded. */
export async function recall(out: string, options: StoreOptions): Promise<Recalled | null> {
  if (!hasClass(out)) return null;
  const store = await openStoreInPlace(out, options);
  try {
    const { book } = store;
    const [rules, setUp] = [await book.fact('rules'), await book.fact('set-up')];
    if (rules === null) return null;
    return {
      setUp: setUp === null ? null : followMove(JSON.parse(setUp), out),
      rules: JSON.parse(rules),
      hasRoster: (await book.learners()).some(({ inRoster }) => inRoster),
      groups: ((await book.fact('groups')) as GroupMeaning | null) ?? undefined,
      extensions: listExtensions(await book.byHand.extensions()),
    };
  } finally {
    await store.close();
  }
}

/** The set-up of a class that is in `out` now. Files that were moved or copied together with it are found in their new place. */
function followMove(setUp: SetUp, out: string): SetUp {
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
