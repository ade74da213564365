import type { LearnerSubmissions, LoadedAttempt } from '../discovery/class-submissions.ts';
import type { TimeSource } from '../intake/sourced-time.ts';
import type { StoredLearner, StoredWork } from '../store/parse-rows.ts';
import { getAttemptNumber } from './attempts.ts';

/** The time that determines whether work is late, and its source. */
export interface SubmissionTime {
  /** Epoch ms, or null if unknown. */
  readonly ms: number | null;
  /**
   * `mark` means that only a late mark or a file name says that the work is late. Missing in
   * classes graded by older versions.
   */
  readonly source?: TimeSource | 'teacher' | 'mark';
  /** A description of the source. */
  readonly detail?: string;
}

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

const sourceNames: Readonly<Record<TimeSource, string>> = {
  platform: "the platform's download",
  commit: 'the last commit',
  archive: 'the newest file in the archive',
  files: 'the newest file in the folder',
};

/** Collects the evidence for a student. Call it after resolving the submission times. */
export function collectEvidence(
  { person, attempts }: LearnerSubmissions,
  exercises: readonly string[],
): Evidence {
  return {
    attempts: attempts.map((attempt) => ({
      time: toSubmissionTime(attempt),
      stubs: exercises.filter((id) => attempt.matches.untouched.has(id)),
    })),
    extension: person.sources?.extension ?? 'the roster',
    excused: person.sources?.excused ?? 'the roster',
  };
}

function toSubmissionTime({ time, late, lateName, lateMarkSource }: LoadedAttempt): SubmissionTime {
  if (time === null) {
    if (!late) return { ms: null };
    const detail = lateName
      ? `the name "${lateName}"`
      : `a late mark in ${lateMarkSource ?? 'the download'}`;
    return { ms: null, source: 'mark', detail };
  }
  // Times from the roster and the teacher's answers rank as platform times, but have a `detail`.
  const source = time.source === 'platform' && time.detail ? 'teacher' : time.source;
  return { ms: time.ms, source, detail: time.detail ?? sourceNames[time.source] };
}

/** Parses a class's stored evidence into a map by student id. Older versions didn't store any. */
export function parseEvidence(stored: string | null): ReadonlyMap<string, Evidence> {
  return new Map(JSON.parse(stored ?? '[]'));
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
