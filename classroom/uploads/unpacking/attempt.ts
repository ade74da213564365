import type { ZoneAmbiguity } from './downloads/parse-platform-time.ts';
import type { SubmissionEntry } from './entry.ts';

/** What someone submitted at one time. */
export interface Attempt {
  /**
   * The path of its entry in the submissions directory, or of the first one if there are several.
   */
  readonly path: string;
  /** Its position among the student's attempts, starting at 1. */
  readonly number?: number;
  /** The platform's sequence number, if it numbers uploads. */
  readonly serial?: number;
  /** Set if the time zone of the platform's timestamp is ambiguous. */
  readonly zone?: ZoneAmbiguity | undefined;
}

/** An attempt whose entries have been found but not read yet. */
export interface LocatedAttempt extends Attempt {
  readonly parts: readonly AttemptPart[];
  /** Whether the platform marked it as late. Undefined if the platform doesn't say. */
  readonly late?: boolean;
  /** Files that the platform added, such as a receipt or a text box entry. */
  readonly notes?: readonly SubmissionEntry[];
  /**
   * The platform's timestamp in epoch ms. Null if the time is unknown, and undefined if the file
   * times should be used.
   */
  readonly submittedMs?: number | null;
}

export interface AttemptPart {
  readonly entry: SubmissionEntry;
  /** The student's original file name. Empty if the entry is a whole folder or archive. */
  readonly file: string;
}
