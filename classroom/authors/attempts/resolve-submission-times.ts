import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { addEvidence, getTimestamp } from '../../uploads/times/time-evidence.ts';
import { getDeadline, getPenalty } from '../../uploads/times/upload-time.ts';
import { insertAddedWork } from './added-work.ts';
import type { ClassSubmissions, LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';
import { insertCommits } from './commit-attempts.ts';
import { type HistoryOptions, mergeEarlierUploads } from './earlier-uploads.ts';
import { assignRosterTimes } from './roster-times.ts';
import { findUnchangedWork } from './same-work.ts';
import { dropRedundantStubs } from './split-uploads.ts';

/**
 * Returns the stored time of a student's unchanged submission in epoch ms, or null if there is
 * none.
 */
export type StoredTimeLookup = (
  learner: LearnerSubmissions,
  attempt: LoadedAttempt,
) => number | null;

/**
 * Completes each student's attempts with earlier uploads, added work and commits, and with the
 * evidence for their times that the submissions themselves don't have.
 */
export async function completeAttempts(
  discovered: ClassSubmissions,
  assignment: Assignment,
  options: HistoryOptions,
  getStoredTime: StoredTimeLookup = () => null,
): Promise<ClassSubmissions> {
  const merged = await mergeEarlierUploads(discovered, assignment, options);
  const dated = resolveSubmissionTimes(
    { ...discovered, learners: addPreviousTimes(merged, assignment, getStoredTime) },
    assignment,
  );
  const learners: LearnerSubmissions[] = [];
  for (const learner of insertAddedWork(dated, assignment, options)) {
    const attempts = dropRedundantStubs(insertCommits(learner, assignment, options));
    const numbered = attempts.map((one, index) => ({
      ...one,
      number: index + 1,
    }));
    learners.push({ ...learner, attempts: await findUnchangedWork(numbered, assignment) });
  }
  return { ...discovered, learners };
}

/** Adds the roster's times to the evidence of the uploads that they belong to. */
export function resolveSubmissionTimes(
  submissions: ClassSubmissions,
  assignment: Assignment,
): ClassSubmissions {
  const { learners, answers } = submissions;
  return { ...submissions, learners: assignRosterTimes(learners, assignment, answers) };
}

/** If every file time that the class has stored is late, those came from a copy too. */
function addPreviousTimes(
  learners: readonly LearnerSubmissions[],
  assignment: Assignment,
  getStoredTime: StoredTimeLookup,
): readonly LearnerSubmissions[] {
  const isOnTime = (learner: LearnerSubmissions, attempt: LoadedAttempt): boolean => {
    const ms = hasFileTime(attempt) ? getStoredTime(learner, attempt) : null;
    return ms !== null && getPenalty(ms, getDeadline(learner.person, assignment)) === 0;
  };
  if (!learners.some((learner) => learner.attempts.some((one) => isOnTime(learner, one))))
    return learners;
  return learners.map((learner) => ({
    ...learner,
    attempts: learner.attempts.map((one) =>
      // Copying doesn't change the time in a hand-in.txt.
      hasFileTime(one) && one.evidence.handInMs === undefined
        ? addEvidence(one, { previousMs: getStoredTime(learner, one) ?? undefined })
        : one,
    ),
  }));
}

function hasFileTime({ evidence }: LoadedAttempt): boolean {
  const { found, packedMs } = evidence;
  if (getTimestamp(evidence) !== undefined) return false;
  return found ? found.source !== 'commit' : packedMs !== undefined;
}
