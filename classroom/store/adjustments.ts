import * as v from 'valibot';
import type { Extension } from '../inputs/assignment/late-policy.ts';
import { listOf, pairOf } from '../inputs/common/stored-json.ts';
import type { UploadId } from '../uploads/times/upload-record.ts';
import { entryKinds } from '../uploads/unpacking/entry.ts';
import { GoalReportSchema } from '../uploads/unpacking/goal-report.ts';
import { RecordedScoreSchema } from '../uploads/unpacking/recorded-scores.ts';

/** When an adjustment was made, and by whom. The author may be unknown. */
export interface Attribution {
  readonly atMs: number;
  readonly author?: string | null;
}

/** The tables whose adjustments can be given to a team. */
export const teamTables = ['overrides', 'comments', 'overall_comments', 'extensions'] as const;

export type TeamTable = (typeof teamTables)[number];

/** An adjustment for one student, or for the authors of one upload. */
export interface Change extends Attribution {
  /** Empty if it's stored for an upload's authors. */
  readonly learner: string;
  /** The id of that upload. It's absent from a student's own change. */
  readonly uploadId?: string | undefined;
  /** The rows for other students or uploads that this one replaces. See `hashRow`. */
  readonly replaces?: readonly string[] | undefined;
}

/** Points that a teacher awarded manually. Null `points` removes an earlier override. */
export interface Override extends Change {
  readonly exercise: string;
  /**
   * The test group to override, with points on the exercise's own scale. Null means the whole
   * exercise, with points on the assignment's scale.
   */
  readonly group?: string | null;
  readonly points: number | null;
  /**
   * What the exercise or group was worth when the points were set. Older releases didn't record
   * it, and their points are out of what it's worth in the class that holds them.
   */
  readonly worth?: number | null;
  /** The percentage of `worth` that the teacher entered, if they didn't enter points. */
  readonly percent?: number | null;
  /**
   * For the whole exercise only: whether the late penalty applies to these points. If absent,
   * they're final.
   */
  readonly beforeLateness?: boolean;
  /** The upload that counted when the points were set. For older releases, it's the newest one. */
  readonly upload?: UploadId | undefined;
  /** The ids of the uploads and the jobs that its students had when the points were set. */
  readonly seen?: readonly string[] | undefined;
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
export interface ManualExtension extends Change {
  readonly extension: Extension | null;
  /** The extension as the teacher typed it. */
  readonly text: string | null;
  readonly reason: string;
}

export const AddedWorkSchema = v.object({
  name: v.string(),
  kind: v.picklist(entryKinds),
  submittedMs: v.number(),
  /** The hash of what the teacher passed. */
  source: v.string(),
  tree: v.string(),
  /** The path and the hash of each file. */
  files: listOf(pairOf(v.string())),
  /** The output of `packTree`. No download has these files, so the store keeps them. */
  base64: v.string(),
  /** The keys of the student's uploads at the time. */
  knownUploads: listOf(v.string()),
  /** The keys of the uploads whose entry the teacher took this work from. */
  takenFrom: listOf(v.string()),
  /** The texts that may list its authors. If that was never read, its name says nothing either. */
  signatures: v.optional(listOf(v.string())),
  goalReports: v.optional(listOf(GoalReportSchema)),
  recordedScores: v.optional(listOf(RecordedScoreSchema)),
});

/** An upload that arrived outside the download. */
export type AddedWork = Readonly<v.InferOutput<typeof AddedWorkSchema>>;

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
export interface LineComment extends Change {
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
export interface OverallComment extends Change {
  readonly text: string | null;
}

/** Whether a marker has finished one exercise of an upload. The latest entry wins. */
export interface MarkedState extends Attribution {
  readonly learner: string;
  readonly exercise: string;
  readonly upload: string;
  readonly marked: boolean;
}

/** The kind of adjustment that each table holds. */
export interface AdjustmentsByTable {
  overrides: Override;
  decisions: Decision;
  comments: LineComment;
  overall_comments: OverallComment;
  marks: MarkedState;
  extensions: ManualExtension;
  additions: Addition;
  time_corrections: TimeCorrection;
}

export type AdjustmentTable = keyof AdjustmentsByTable;

/** An adjustment with the name of its table. */
export type Adjustment<Table extends AdjustmentTable = AdjustmentTable> = {
  [Name in Table]: AdjustmentsByTable[Name] & { readonly table: Name };
}[Table];
