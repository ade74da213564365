import type { ZoneDoubt } from './downloads/read-moment.ts';
import type { ClassEntry } from './entry.ts';

/** What somebody handed in at one time. */
export interface Attempt {
  /** The entry in the class's folder that it came in, the first of several. */
  readonly path: string;
  /** Which one it is of the learner's own, from 1. */
  readonly number?: number;
  /** The order in which the system received it, where it counts its files. */
  readonly serial?: number;
  /** Whether the system that it comes from calls it late; undefined when it does not say. */
  readonly late?: boolean;
  /** Where the time that the system tells can be in another zone. */
  readonly zone?: ZoneDoubt | undefined;
}

/** An attempt before its entries are read. */
export interface FoundAttempt extends Attempt {
  readonly parts: readonly AttemptPart[];
  /** What the system put beside them, such as a receipt or a typed text. */
  readonly notes?: readonly ClassEntry[];
  /** When, ms, as the platform tells. Null: it does not. Undefined: as the files say. */
  readonly submittedMs?: number | null;
}

/** One entry of an attempt. */
export interface AttemptPart {
  readonly entry: ClassEntry;
  /** The learner's own name for the file; empty for a folder or archive as a whole. */
  readonly file: string;
}
