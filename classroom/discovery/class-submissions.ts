import type { Answers } from '../assignment/answers.ts';
import type { Attempt } from '../intake/attempt.ts';
import type { EntryKind } from '../intake/entry.ts';
import type { ExerciseMatches } from '../intake/exercise-files/match-exercise-files.ts';
import type { DecodedName } from '../intake/file-name.ts';
import type { GoalReport } from '../intake/goal-report.ts';
import type { AttemptContents } from '../intake/ingest-attempt.ts';
import type { RecordedScore } from '../intake/recorded-scores.ts';
import type { SideFile } from '../intake/side-file.ts';
import type { SourcedTime } from '../intake/sourced-time.ts';
import type { MatchedLearner } from '../matching/match-learners.ts';
import type { Owner } from '../people/identity.ts';
import type { UnparsedValue } from '../unparsed/unparsed-value.ts';

/** A time from the roster, with the circumstances in which it was assigned to an upload. */
export interface RosterTime extends SourcedTime {
  readonly clockZone: string | null | undefined;
  readonly downloadedMs?: number | undefined;
  /** True if the teacher answered that it belongs to this upload. */
  readonly isConfirmed: boolean;
}

/** What was true when a class first saw an upload. */
interface FirstSeen {
  /** The assignment's deadline, which a late mark is taken to refer to. */
  readonly dueMs: number | null;
  readonly downloadedMs: number | undefined;
  /** The time of the latest download that didn't have the upload yet. */
  readonly absentMs: number | undefined;
  /** A time that was already in the roster, and so isn't the teacher's correction for this upload. */
  readonly rosterMs?: number | undefined;
}

/**
 * A submission attempt whose files have been read and matched to exercises. Most fields are
 * stored (see `StoredUpload`), so their names must stay stable.
 */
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
  /** What `time` was before it was weighed against other evidence. */
  readonly ownTime?: SourcedTime | null;
  /** When it was packed, by the student's clock. */
  readonly packed?: SourcedTime | undefined;
  /** The time in its hand-in.txt. */
  readonly handInMs?: number;
  /** What the hand-in.txt files in its entry say about goals. It never affects a grade. */
  readonly goalReports?: readonly GoalReport[] | undefined;
  /** The points that its hand-in.txt claims. Missing if an older version read the upload. */
  readonly recordedScores?: readonly RecordedScore[] | undefined;
  /** When it was downloaded, for platforms that give the files that time. */
  readonly downloadedMs?: number | undefined;
  readonly firstSeen?: FirstSeen;
  readonly rosterTime?: RosterTime | undefined;
  /** Set if the roster's current time is about an older or a newer upload than this one. */
  readonly rosterMismatch?: 'older' | 'newer' | undefined;
  /** See `getUploadKey`. */
  readonly key?: string;
  /** Set if it's kept from another download, or was added with `class add`. */
  readonly origin?: 'kept' | 'added';
  /** True if it may be newer than the uploads from elsewhere that follow it. */
  readonly hasUnsureOrder?: boolean;
  readonly contents: AttemptContents;
  readonly matches: ExerciseMatches;
  /** Maps each exercise that was only worked on in an ungraded git branch to that branch. */
  readonly otherBranches: ReadonlyMap<string, string>;
}

/** An attempt without the parts that can be read from its files again. Stored as JSON. */
export interface StoredUpload
  extends Omit<LoadedAttempt, 'contents' | 'matches' | 'otherBranches'> {
  readonly key: string;
  readonly tree: string;
  readonly files: readonly (readonly [path: string, hash: string])[];
}

/** One student's uploads in the previous run, oldest first. Stored as JSON. */
export interface LearnerHistory {
  readonly id: string;
  /** Who they were when they were last in the class. Only stored for someone who has left. */
  readonly owner?: Owner;
  readonly uploads: readonly StoredUpload[];
  /**
   * The roster's time, and the key of the upload that it belongs to, which may be gone. For a class
   * from an older version, it's the upload's tree.
   */
  readonly claim?: { readonly ms: number; readonly upload: string } | undefined;
}

/** A student with all of their attempts, oldest first. */
export interface LearnerSubmissions extends MatchedLearner {
  readonly attempts: readonly LoadedAttempt[];
  /** What the previous run stored about the student, and the claim to store for the next one. */
  readonly history?: LearnerHistory | undefined;
  readonly claim?: LearnerHistory['claim'];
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
