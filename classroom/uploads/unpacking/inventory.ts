import type { GoalReport } from './goal-report.ts';
import type { RecordedScore } from './recorded-scores.ts';
import type { SideFile } from './side-file.ts';
import type { SourcedTime } from './sourced-time.ts';

/**
 * When a file was committed. If it has been modified since, this is the time of the version in
 * HEAD.
 */
export interface FileCommit {
  readonly time: SourcedTime;
  readonly isModified: boolean;
}

/** A git branch that has, or may have, TypeScript files besides the graded ones. */
export interface Branch {
  /** For example, `origin/week-1`, or `HEAD` for a commit that wasn't checked out. */
  readonly name: string;
  /** The ids of the exercises with work in those files. Null if the branch can't be read. */
  readonly exercises: readonly string[] | null;
}

/** What reading a submission reveals, apart from the contents of its TypeScript files. */
export class Inventory {
  /** A message for each skipped file, with the reason. */
  readonly remarks: string[] = [];
  /**
   * The original names of skipped items that might contain work: TypeScript files, archives,
   * folders and links.
   */
  readonly skippedFiles: string[] = [];
  /** The names of files that can't be graded, such as an essay or an image. */
  readonly ungradable: string[] = [];
  /** The names of the remaining files: notes and standard workspace files. */
  readonly notes: string[] = [];
  /** The ungraded and hidden files, with their text. Excludes files that can't affect a grade. */
  readonly sideFiles: SideFile[] = [];
  /** The errors for the forbidden files and folders that only matter if they're imported, by name. */
  readonly dispensable: Map<string, Error> = new Map();
  readonly branches: Branch[] = [];
  /** The author names from the hand-in.txt files that `course hand-in` writes. */
  readonly signatures: Set<string> = new Set();
  /** The signatures that `hand-in` remembered from another assignment, in every file that has them. */
  readonly rememberedSignatures: Set<string> = new Set();
  /** When each hand-in.txt was written, in epoch ms, by path. */
  readonly handIns: Map<string, number> = new Map();
  /** What the hand-in.txt files say about goals. */
  readonly goalReports: GoalReport[] = [];
  /** The scores in each hand-in.txt, by its folder, which is empty or ends in a slash. */
  readonly scoresByFolder: Map<string, ReadonlyMap<string, RecordedScore>> = new Map();
  /** The title of the assignment that each hand-in.txt names, by the same folder. */
  readonly titlesByFolder: Map<string, string> = new Map();
  /** The modification times of stored and inspected files, by path. */
  readonly times: Map<string, SourcedTime> = new Map();
  /** The commits of the stored files that are in a git repository, by path. */
  readonly commits: Map<string, FileCommit> = new Map();
  /**
   * The names of the archives that wrap all the files, each followed by `/`. Not included in the
   * file paths: `Version 1/hand-in.zip/`.
   */
  archivePrefix = '';
}
