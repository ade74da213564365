import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { getAttemptNumber } from '../../store/attempts.ts';
import type { Evidence } from '../../store/evidence.ts';
import type { StoredLearner, StoredWork } from '../../store/parse-rows.ts';
import { describeTime, type SubmissionTime } from '../../uploads/times/wording.ts';
import { type LearnerSubmissions, listUploadTimes } from './class-submissions.ts';

/** Collects the evidence for a student. Call it after resolving the submission times. */
export function collectEvidence(
  { person, attempts }: LearnerSubmissions,
  assignment: Assignment,
): Evidence {
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const times = listUploadTimes({ person, attempts }, assignment);
  return {
    attempts: attempts.map((attempt, index) => ({
      time: describeTime(times[index]!),
      stubs: exercises.filter((id) => attempt.matches.untouched.has(id)),
    })),
    extension: person.sources?.extension ?? 'the roster',
    excused: person.sources?.excused ?? 'the roster',
  };
}

/** Returns an attempt's stored submission time, with its source if that was recorded. */
export function findSubmissionTime(
  work: Pick<StoredWork, 'attempt' | 'submittedMs'>,
  learner: StoredLearner,
  evidence: Evidence | undefined,
): SubmissionTime {
  const ms = work.submittedMs ?? learner.submittedMs;
  const recorded = evidence?.attempts[getAttemptNumber(work) - 1]?.time;
  // Evidence only explains the time that it was recorded with.
  return recorded?.ms === ms ? recorded : { ms };
}
