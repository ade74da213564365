import type { GradebookRow } from '../../gradebook/gradebook.ts';
import type { Feedback } from '../../pages/feedback.ts';
import type { FilledFile } from '../lms-table/filled-file.ts';
import type { LineNotes } from '../notes.ts';
import type { Packed } from './pack.ts';

/** What a route can ask of a class. */
export interface RoutedClass {
  readonly rows: readonly GradebookRow[];
  /** The class's fact `entries`. */
  readonly entries: string | null;
  readonly lineNotes: LineNotes;
  /** A table of the school's system, where the teacher gave one. */
  readonly into: FilledFile | undefined;
}

/** A file that can be made, and all who will be able to read it. */
export interface Delivery {
  readonly readers: readonly GradebookRow[];
  make(feedback: Feedback): Packed | Promise<Packed>;
}

/** How feedback reaches a class by one system. */
export interface Plan {
  readonly deliveries: readonly Delivery[];
  /** Why there is no delivery for a learner, and what to do. */
  obstacle(row: GradebookRow): Obstacle;
  /** More files for the archive, given the feedback that is in it. */
  extras?(sent: readonly Feedback[]): Packed[];
}

/** Why learners get no file. Both are sentences; the first lacks its full stop. */
export interface Obstacle {
  readonly why: string;
  readonly remedy: string;
}

export type Route = (class_: RoutedClass) => Plan;

export const byMail = 'Send their feedback yourself, using --format mail.';

/** The obstacles that all platforms have. */
export const obstacles = {
  ungraded: {
    why: 'Their grade is still pending',
    remedy: "Run class grade to see what's missing, or set their points manually (class override).",
  },
  team: {
    why: 'The whole team would see the file, but its members have different feedback',
    remedy: byMail,
  },
  misnamed: { why: 'Their work was uploaded under a different name', remedy: byMail },
} as const satisfies Record<string, Obstacle>;
