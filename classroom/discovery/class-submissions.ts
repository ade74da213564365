import type { Answers } from '../assignment/answers.ts';
import type { Attempt } from '../intake/attempt.ts';
import type { EntryKind } from '../intake/entry.ts';
import type { ExerciseMatches } from '../intake/exercise-files/match-exercise-files.ts';
import type { DecodedName } from '../intake/file-name.ts';
import type { AttemptContents } from '../intake/ingest-attempt.ts';
import type { SideFile } from '../intake/side-file.ts';
import type { SourcedTime } from '../intake/sourced-time.ts';
import type { MatchedLearner } from '../matching/match-learners.ts';
import type { UnparsedValue } from '../unparsed/unparsed-value.ts';

/** A submission attempt whose files have been read and matched to exercises. */
export interface LoadedAttempt extends Attempt {
  /** The name and kind of its entry, which is a file or folder in the submissions directory. */
  readonly name: string;
  readonly kind: EntryKind;
  /** The entry's path relative to the submissions directory. */
  readonly relativePath: string;
  /**
   * If the entry contains several uploads, the archive, folder or file with this one. Otherwise
   * empty.
   */
  readonly upload: string;
  /** Only used to order attempts. Lateness is based on `time`. */
  readonly orderingTime: SourcedTime | null;
  /** The folder or file name that marks the attempt as late. */
  readonly lateName?: string;
  /** The column or file that the late mark came from, according to the teacher's answer. */
  readonly lateMarkSource?: string;
  /** The submission time, or null if unknown. */
  readonly time: SourcedTime | null;
  readonly contents: AttemptContents;
  readonly matches: ExerciseMatches;
  /** Maps each exercise that was only worked on in an ungraded git branch to that branch. */
  readonly otherBranches: ReadonlyMap<string, string>;
}

/** A student with all of their attempts, oldest first. */
export interface LearnerSubmissions extends MatchedLearner {
  readonly attempts: readonly LoadedAttempt[];
  /** Files that came with the attempts but aren't graded. */
  readonly sideFiles: readonly SideFile[];
}

export function hasAttempts({ attempts }: LearnerSubmissions): boolean {
  return attempts.length > 0;
}

/** A student with no submission who is named in the download alongside someone who submitted. */
export interface Partner {
  readonly subject: string;
  readonly learner: string;
  /** The id of the student who submitted. */
  readonly submitter: string;
  readonly text: string;
}

/**
 * How to interpret the roster's groups: members of `teams` share their work, and members of
 * `sections` don't.
 */
export type GroupMeaning = 'teams' | 'sections';

/** Everything that was found in the submissions directory. */
export interface ClassSubmissions {
  readonly learners: readonly LearnerSubmissions[];
  /** The names of files that aren't any student's work. */
  readonly skipped: readonly string[];
  /** Those files with their contents, except for the ones that can't affect a grade. */
  readonly looseFiles: readonly SideFile[];
  readonly unparsed: readonly UnparsedValue[];
  readonly partners: readonly Partner[];
  /** Entries whose names aren't UTF-8. */
  readonly nonUtf8Names: readonly DecodedName[];
  /** Without a roster, everyone in the directory counts as a student of the class. */
  readonly hasRoster: boolean;
  /** Undefined if the teacher hasn't specified it. */
  readonly groups: GroupMeaning | undefined;
  /** True if the groups were inferred to be sections. */
  readonly assumesSections: boolean;
  readonly answers: Answers;
}
