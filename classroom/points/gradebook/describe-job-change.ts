import type { ResultRecord } from '../../../grader/index.ts';
import type { GradingInputs } from '../../uploads/unpacking/recorded-scores.ts';
import type { GradebookCell } from './cell.ts';

/** A grading job's inputs, and its result if it has one. */
export interface GradedJob extends GradingInputs {
  readonly record?: ResultRecord | null;
  /** True if it's still among some student's attempts. */
  readonly isEnrolled?: boolean;
}

/** Explains why a cell now points to a different grading job. */
export function describeJobChange(
  before: GradebookCell,
  after: GradebookCell,
  getJob: (job: string) => GradedJob,
): string {
  if (after.status === 'not-gradable' && after.job === null) return "the submission can't be read";
  if (after.job === null)
    return getJob(before.job!).isEnrolled
      ? 'its file now only counts for other students'
      : 'its file is ignored, or no longer in the folder (leave older downloads there to keep it)';
  if (before.job === null) return 'there is now a file for it';
  const previous = getJob(before.job);
  const current = getJob(after.job);
  const fileHash = previous.record?.submission.hash;
  const isSameFile = fileHash && fileHash === current.record?.submission.hash;
  const codeChange = isSameFile ? 'a file that it imports changed' : 'a different file counts';
  const reasons = listInputChanges(previous, current, codeChange);
  // A job's id has only one other part, the grader's revision.
  return reasons.join(', and ') || versionChange;
}

const versionChange = 'the course version changed';

/** Lists how the inputs of two gradings differ. `codeChange` is the wording for other code. */
export function listInputChanges(
  before: GradingInputs,
  after: GradingInputs,
  codeChange: string,
): string[] {
  const isKnown = before.submission !== null && after.submission !== null;
  return [
    before.submission !== after.submission && (isKnown ? codeChange : 'its code may have changed'),
    before.suite !== after.suite && 'its tests changed',
    before.suite === after.suite && before.seed !== after.seed && "its tests' seed changed",
    // A job that has no result has no version either.
    before.version !== after.version &&
      Boolean(before.version && after.version) &&
      `${versionChange} from ${before.version} to ${after.version}`,
  ].filter((reason) => reason !== false);
}
