import type { Assignment } from '../assignment/assignment.ts';
import type { LearnerSubmissions } from '../discovery/class-submissions.ts';
import { listUploadTimes } from '../discovery/class-submissions.ts';
import type { ClassData } from '../store/class-data.ts';
import type { StoredLearner, StoredWork } from '../store/parse-rows.ts';
import { describeTime, type SubmissionTime } from '../times/wording.ts';
import { getAttemptNumber } from './attempts.ts';

/**
 * The details that are stored as JSON to explain a student's grade. They never affect the grade
 * itself.
 */
export interface Evidence {
  /** Oldest first. */
  readonly attempts: readonly {
    readonly time: SubmissionTime;
    readonly stubs: readonly string[];
  }[];
  /** Descriptions of where the extension and the excuse came from. */
  readonly extension: string;
  readonly excused: string;
}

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

/** Reads a class's stored evidence, by student id. Older versions didn't store any. */
export async function readEvidence(data: ClassData): Promise<Map<string, Evidence>> {
  return new Map(await data.getJson<[string, Evidence][]>('evidence'));
}

/** Returns an attempt's stored submission time, with its source if that was recorded. */
export function findSubmissionTime(
  work: Pick<StoredWork, 'attempt' | 'submittedMs'>,
  learner: StoredLearner,
  evidence: Evidence | undefined,
): SubmissionTime {
  const ms = work.submittedMs ?? learner.submittedMs;
  const recorded = evidence?.attempts[getAttemptNumber(work) - 1]?.time;
  // The evidence may be stale if an older version has regraded the class since.
  return recorded?.ms === ms ? recorded : { ms };
}
