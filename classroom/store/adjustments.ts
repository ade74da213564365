import type { Extension } from '../assignment/late-policy.ts';
import type { EntryKind } from '../intake/entry.ts';
import type { GoalReport } from '../intake/goal-report.ts';
import type { RecordedScore } from '../intake/recorded-scores.ts';
import type { UploadId } from '../times/upload-record.ts';

/** When an adjustment was made, and by whom. The author may be unknown. */
export interface Attribution {
  readonly atMs: number;
  readonly author?: string | null;
}

/** Points that a teacher awarded manually. Null `points` removes an earlier override. */
export interface Override extends Attribution {
  readonly learner: string;
  readonly exercise: string;
  /**
   * The test group to override, with points on the exercise's own scale. Null means the whole
   * exercise, with points on the assignment's scale.
   */
  readonly group?: string | null;
  readonly points: number | null;
  /**
   * For the whole exercise only: whether the late penalty applies to these points. If absent,
   * they're final.
   */
  readonly beforeLateness?: boolean;
  readonly reason: string;
}

/** A teacher's decision about a student as a whole. The latest one for each `about` wins. */
export interface Decision extends Attribution {
  readonly learner: string;
  /**
   * `value` is 1 or 0 for `excused`, and the attempt that counts for `attempt`. Null reverts to the
   * roster and the assignment.
   */
  readonly about: 'excused' | 'attempt';
  readonly value: number | null;
  readonly reason: string;
}

/**
 * A deadline extension that a teacher granted. The latest one wins, and null reverts to the roster.
 */
export interface ManualExtension extends Attribution {
  readonly learner: string;
  readonly extension: Extension | null;
  /** The extension as the teacher typed it. */
  readonly text: string | null;
  readonly reason: string;
}

/** An upload that arrived outside the download. Stored as JSON. */
export interface AddedWork {
  readonly name: string;
  readonly kind: EntryKind;
  readonly submittedMs: number;
  /** The hash of the file or folder that the teacher passed. */
  readonly source: string;
  readonly tree: string;
  readonly files: readonly (readonly [path: string, hash: string])[];
  /** The output of `packTree`. No download has these files, so the store keeps them. */
  readonly base64: string;
  /** The keys of the student's uploads at the time. */
  readonly knownUploads: readonly string[];
  /** The keys of the uploads whose entry the teacher took this work from. */
  readonly takenFrom: readonly string[];
  readonly goalReports?: readonly GoalReport[] | undefined;
  readonly recordedScores?: readonly RecordedScore[] | undefined;
}

/** Work that a teacher added for a student. Null `work` takes back their last addition. */
export interface Addition extends Attribution {
  readonly learner: string;
  readonly work: AddedWork | null;
  readonly reason: string;
}

/** A time that a teacher set for one upload. The latest one wins, and null takes it back. */
export interface TimeCorrection extends Attribution {
  readonly learner: string;
  readonly upload: UploadId;
  readonly submittedMs: number | null;
  readonly reason: string;
}

/** A teacher's comment on a line of a student's file. Null `text` deletes it. */
export interface LineComment extends Attribution {
  readonly learner: string;
  readonly exercise: string;
  /**
   * The job whose file was commented on. Together with the one-based `line`, it's used to find the
   * line again in a later version.
   */
  readonly job: string;
  readonly line: number;
  readonly text: string | null;
}

/**
 * A teacher's comment on a student's whole submission. The latest one wins, and null `text` deletes
 * it.
 */
export interface OverallComment {
  readonly learner: string;
  readonly text: string | null;
}

/** Whether a marker has finished one exercise of an upload. The latest entry wins. */
export interface MarkedState {
  readonly learner: string;
  readonly exercise: string;
  readonly upload: string;
  readonly marked: boolean;
}
