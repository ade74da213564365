import type { GradebookCell } from './cell.ts';

/**
 * The inputs that determine a grading job's result: the file hash, the suite hash and the course
 * version.
 */
export interface JobInputs {
  readonly submission: string;
  readonly suite: string;
  readonly version: string;
}

/** Explains why a cell now points to a different grading job. */
export function describeJobChange(
  before: GradebookCell,
  after: GradebookCell,
  getJobInputs: (job: string) => JobInputs,
): string {
  if (after.job === null)
    return after.status === 'not-gradable'
      ? "the submission can't be read"
      : 'its file is no longer in the folder (leave older downloads there to keep it)';
  if (before.job === null) return 'there is now a file for it';
  const [previous, current] = [getJobInputs(before.job), getJobInputs(after.job)];
  const reasons = [
    previous.submission !== current.submission && 'a different file counts',
    previous.suite !== current.suite && 'its tests changed',
    previous.version !== current.version && 'the course version changed',
  ].filter((reason) => reason !== false);
  // The file may import other files in the submission.
  return reasons.join(', and ') || 'a file that it imports changed';
}
