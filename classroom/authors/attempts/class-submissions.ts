import type { Answers } from '../../inputs/assignment/answers.ts';
import type { Authorship } from '../../store/authorship.ts';
import { decideTimes } from '../../uploads/times/decide-time.ts';
import type { RosterTime, TimeEvidence } from '../../uploads/times/time-evidence.ts';
import type { LearnerHistory, UploadRecord } from '../../uploads/times/upload-record.ts';
import { type Deadline, getDeadline, type UploadTime } from '../../uploads/times/upload-time.ts';
import type { Attempt } from '../../uploads/unpacking/attempt.ts';
import type { EntryKind } from '../../uploads/unpacking/entry.ts';
import type { ExerciseMatches } from '../../uploads/unpacking/exercise-files/match-exercise-files.ts';
import type { DecodedName } from '../../uploads/unpacking/file-name.ts';
import type { GoalReport } from '../../uploads/unpacking/goal-report.ts';
import type { AttemptContents } from '../../uploads/unpacking/ingest-attempt.ts';
import type { Branch } from '../../uploads/unpacking/inventory.ts';
import type { RecordedScore } from '../../uploads/unpacking/recorded-scores.ts';
import type { SideFile } from '../../uploads/unpacking/side-file.ts';
import type { SourcedTime } from '../../uploads/unpacking/sourced-time.ts';
import type { MatchedLearner } from '../matching/match-learners.ts';
import type { UnparsedValue } from './unparsed-value.ts';

/** An upload whose files have been read and matched to exercises. */
export interface UploadFiles extends Attempt {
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
  /** Only used to order attempts, and never for lateness. */
  readonly orderingTime: SourcedTime | null;
  /** What the hand-in.txt files in its entry say about goals. It never affects a grade. */
  readonly goalReports?: readonly GoalReport[] | undefined;
  /** The points that its hand-in.txt claims. Missing if an older version read the upload. */
  readonly recordedScores?: readonly RecordedScore[] | undefined;
  /** The directory that has its tree. */
  readonly trees: string;
  readonly contents: AttemptContents;
  readonly matches: ExerciseMatches;
  /** Maps each exercise that was only worked on in an ungraded git branch to that branch. */
  readonly otherBranches: ReadonlyMap<string, Branch>;
}

/** An upload with the evidence for its time. Between runs, it's stored as an `UploadRecord`. */
export interface LoadedAttempt extends UploadFiles, Pick<UploadRecord, 'unchangedSince'> {
  /** The id of its `Authorship`. Set once it's among a student's attempts. */
  readonly id?: string;
  readonly evidence: TimeEvidence;
  /** The roster's time that it had in the previous run, which may no longer hold. */
  readonly previousRosterTime?: RosterTime | undefined;
  /** See `getUploadKey`. */
  readonly key?: string;
  /** Set if it's kept from another download, added with `class add`, or an earlier commit. */
  readonly origin?: UploadRecord['origin'];
  /** For a repository, the earlier versions of the work, oldest first. */
  readonly commits?: readonly LoadedAttempt[];
  /** True if it may be newer than the uploads from elsewhere that follow it. */
  readonly hasUnsureOrder?: boolean;
}

/** What the previous run stored about a student, and the upload that the teacher has chosen. */
export interface KnownUploads extends LearnerHistory {
  /** The number of that upload. */
  readonly chosen?: number | null | undefined;
}

/** A student with all of their attempts, oldest first. */
export interface LearnerSubmissions extends MatchedLearner {
  readonly attempts: readonly LoadedAttempt[];
  /** What the previous run stored about the student, and the claim to store for the next one. */
  readonly history?: KnownUploads | undefined;
  readonly claim?: LearnerHistory['claim'];
  /** Files that came with the attempts but aren't graded. */
  readonly sideFiles: readonly SideFile[];
  /** True if the attempts come from the store, because the entries are gone or have changed. */
  readonly isRestored?: boolean;
}

/** Returns the time of each of a student's attempts. */
export function listUploadTimes(
  { person, attempts }: Pick<LearnerSubmissions, 'person' | 'attempts'>,
  rules: Omit<Deadline, 'extension'>,
): UploadTime[] {
  return decideTimes(attempts, getDeadline(person, rules));
}

export function hasAttempts({ attempts }: LearnerSubmissions): boolean {
  return attempts.length > 0;
}

/** A student with no work who is named in the download alongside someone who submitted. */
export interface Partner {
  /** The kind of file that lists them together, or empty if the submission names them. */
  readonly source: string;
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
  /** The records of all uploads that the class has ever had. */
  readonly authors: readonly Authorship[];
  /** Entries whose names aren't UTF-8. */
  readonly nonUtf8Names: readonly DecodedName[];
  /** Without a roster, everyone in the directory counts as a student of the class. */
  readonly hasRoster: boolean;
  /** Undefined if the teacher hasn't specified it. */
  readonly groups: GroupMeaning | undefined;
  /** True if the groups were inferred to be sections. */
  readonly assumesSections: boolean;
  readonly answers: Answers;
  /** Returns whether the teacher ignores an upload that an earlier run has read. */
  readonly isIgnoredRecord?: (upload: UploadRecord) => boolean;
  /** The team that each student has already been graded with. */
  readonly gradedTeams?: ReadonlyMap<string, string> | undefined;
  /** The last run's questions, under this run's student ids. */
  readonly asked?: readonly {
    subject?: string;
    learners: readonly string[];
    basis?: readonly string[] | null;
  }[];
}
