import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { countOwners } from './downloads/label-entries.ts';

/** Limits for a whole download. They allow for 2,000 students who each submit a full workspace. */
export const downloadLimits = {
  /** Entries directly in the submissions directory. */
  submissions: 20_000,
  /**
   * Canvas and Blackboard create an entry per file. Up to this many per student, on average, count
   * as one submission.
   */
  filesPerOwner: 100,
  /** Files and folders in the archive. */
  entries: 2_000_000,
  unpackedBytes: 64 * 2 ** 30,
  /** Unpacked size divided by packed size. It only applies above `ratioFromBytes`. */
  ratio: 200,
  ratioFromBytes: 256 * 2 ** 20,
} as const;

/**
 * Throws ClassInputError if there are too many submissions. Files that a platform labels with the
 * same student count once.
 */
export function checkSubmissionCount(path: string, names: readonly string[]): void {
  const { submissions } = downloadLimits;
  if (names.length <= submissions) return;
  const owners = countOwners(names);
  const isFromPlatform = owners > 0 && names.length <= owners * downloadLimits.filesPerOwner;
  const count = isFromPlatform ? owners : names.length;
  if (count > submissions)
    throw limitError(path, `has ${formatCount(count)} submissions`, formatCount(submissions));
}

/**
 * Creates the error for an exceeded limit. `found` and `limit` are phrases such as "has 30,000
 * files" and "20,000".
 */
export function limitError(path: string, found: string, limit: string): ClassInputError {
  return new ClassInputError(
    `${path} ${found}, but the limit is ${limit}. No grades were changed.`,
    "Check that this download is for a single assignment. If it is, remove anything that isn't a submission, or split it and grade each part with its own --out.",
  );
}

export function formatCount(count: number): string {
  return count.toLocaleString('en');
}
