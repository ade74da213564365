import type { GradebookRow } from '../../../points/gradebook/gradebook.ts';
import type { Feedback } from '../../pages/feedback.ts';
import type { Obstacle } from '../lms-table/grade-problems.ts';
import type { TableFile } from '../lms-table/table-file.ts';
import type { LineNotes } from '../notes.ts';
import type { ArchiveFile } from './pack.ts';

/** The class data needed to plan feedback delivery. */
export interface PlannerInput {
  readonly rows: readonly GradebookRow[];
  /** The names of each student's entries in the download, by id. */
  readonly entryNames: ReadonlyMap<string, readonly string[]>;
  readonly lineNotes: LineNotes;
  /** The platform's own table, if the teacher passed one with `--into`. */
  readonly into: TableFile | undefined;
}

/** A feedback file to create, and the students who will be able to read it. */
export interface Delivery {
  readonly recipients: readonly GradebookRow[];
  render(feedback: Feedback): ArchiveFile | Promise<ArchiveFile>;
}

/** A plan for returning feedback to a class through one platform. */
export interface DeliveryPlan {
  readonly deliveries: readonly Delivery[];
  /** What the teacher needs to know before uploading the archive. */
  readonly advice?: string;
  /** Explains why a student has no delivery, and what to do about it. */
  getObstacle(row: GradebookRow): Obstacle;
  /** Creates additional files for the archive, based on the feedback that it contains. */
  createExtraFiles?(sent: readonly Feedback[]): ArchiveFile[];
}

export type FeedbackPlanner = (input: PlannerInput) => DeliveryPlan;

export const sendByMailFix = 'Send their feedback yourself, using --format mail.';

/** The obstacles that apply to every platform. */
export const obstacles = {
  ungraded: {
    reason: 'Their grade is still pending',
    fix: "Run class grade to see what's missing, or set their points manually (class override).",
  },
  team: {
    reason: 'The whole team would see the file, but its members have different feedback',
    fix: sendByMailFix,
  },
  misnamed: { reason: 'Their work was uploaded under a different name', fix: sendByMailFix },
} as const satisfies Record<string, Obstacle>;
