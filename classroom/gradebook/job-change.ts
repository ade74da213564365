import type { GradebookCell } from './cell.ts';

/** What decided a grading: hashes of file and suite, and the version of the course. */
export interface JobFacts {
  readonly submission: string;
  readonly suite: string;
  readonly version: string;
}

/** Why an exercise's grading is another one than before. */
export function tellJobChange(
  before: GradebookCell,
  after: GradebookCell,
  factsOf: (job: string) => JobFacts,
): string {
  if (after.job === null)
    return after.status === 'not-gradable'
      ? "the submission can't be read"
      : 'its file is no longer in the folder (leave older downloads there to keep it)';
  if (before.job === null) return 'there is now a file for it';
  const [old, now] = [factsOf(before.job), factsOf(after.job)];
  const reasons = [
    old.submission !== now.submission && 'a different file counts',
    old.suite !== now.suite && 'its tests changed',
    old.version !== now.version && 'the course version changed',
  ].filter((reason) => reason !== false);
  // A file can import others of the submission.
  return reasons.join(', and ') || 'a file that it imports changed';
}
