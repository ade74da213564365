import type { Account } from '../../../inputs/assignment/account.ts';
import type { SubmissionEntry } from '../entry.ts';
import type { ZoneAmbiguity, ZoneHints } from './parse-platform-time.ts';

/** A submitter, as identified by an entry's name. */
export interface Owner {
  /** The school's identifiers for them: a student number, a login or an email address. */
  readonly ids: readonly string[];
  /**
   * Their name or their group's, as the platform writes it. Empty if the platform doesn't include
   * it.
   */
  readonly name: string;
  /**
   * Their platform accounts. If it's unclear where the username starts, lists each possibility,
   * longest first.
   */
  readonly accounts?: readonly Account[];
}

/** Returns a key that is equal for two owners exactly when they identify the same person. */
export function getOwnerKey({ ids, accounts = [], name }: Owner): string {
  return JSON.stringify([ids, accounts, ids.length + accounts.length === 0 ? name : '']);
}

/** Returns the id to use for a student who isn't on any roster. */
export function getOwnerId({ ids, accounts = [], name }: Owner): string {
  const [account] = accounts;
  if (ids[0] !== undefined || !account) return ids[0] ?? name;
  // Match the format in the grading worksheet.
  return account.platform === 'Moodle' ? `Participant ${account.name}` : account.name;
}

/** The information encoded in an entry's name by the platform that it was downloaded from. */
export interface EntryLabel {
  readonly entry: SubmissionEntry;
  /** Has several items for a group submission. */
  readonly owners: readonly Owner[];
  /**
   * The student's original file name. Empty for a whole folder, and null for a platform's own note.
   */
  readonly file: string | null;
  /** Entries with the same owners and the same key were submitted together. */
  readonly attemptKey: string;
  /**
   * The submission time in epoch ms. Null if the time is unknown, and undefined if the file times
   * should be used.
   */
  readonly submittedMs?: number | null;
  readonly zone?: ZoneAmbiguity | undefined;
  /** Whether the platform marked it as late. Undefined if the platform doesn't say. */
  readonly late?: boolean;
  /** The platform's sequence number, if it numbers uploads. */
  readonly serial?: number;
  /** True if the entry belongs to its enclosing folder, such as a team's. */
  readonly isShared?: boolean;
  /** The row about this entry in the download's file list. */
  readonly row?: string | undefined;
}

/** The entries' directory, and the class's time zone if it has one. */
export interface LabelContext extends ZoneHints {
  readonly dir: string;
  /** The normalized file names of the course's exercises. */
  readonly exercises?: ReadonlySet<string>;
}

/** Labels the entries whose names follow one platform's naming scheme. */
export type Labeler = (entries: readonly SubmissionEntry[], context: LabelContext) => EntryLabel[];
