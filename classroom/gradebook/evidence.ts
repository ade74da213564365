import type { LearnerSubmissions, LoadedAttempt } from '../discovery/class-submissions.ts';
import type { TimeSource } from '../intake/hand-in-time.ts';
import type { StoredLearner, StoredWork } from '../store/parse-rows.ts';
import { getAttemptNumber } from './attempts.ts';

/** The time that decides whether work is late, and where it comes from. */
export interface SubmissionTime {
  /** Null if no time is known. */
  readonly ms: number | null;
  /** `mark`: only a late mark or a name says that the work is late. Absent in classes graded by older versions. */
  readonly source?: TimeSource | 'teacher' | 'mark';
  /** The source in words. */
  readonly detail?: string;
}

/** What a class records about a learner to explain their grade. No grade depends on it. */
export interface Evidence {
  /** Oldest first. */
  readonly attempts: readonly {
    readonly time: SubmissionTime;
    readonly stubs: readonly string[];
  }[];
  /** Where the extension and the excuse come from, in words. */
  readonly extension: string;
  readonly excused: string;
}

const sourceNames: Readonly<Record<TimeSource, string>> = {
  platform: "the platform's download",
  commit: 'the last commit',
  archive: 'the newest file in the archive',
  files: 'the newest file in the folder',
};

/** Collects the evidence about a learner whose times are settled. */
export function collectEvidence(
  { person, attempts }: LearnerSubmissions,
  exercises: readonly string[],
): Evidence {
  return {
    attempts: attempts.map((attempt) => ({
      time: describeTime(attempt),
      stubs: exercises.filter((id) => attempt.matches.untouched.has(id)),
    })),
    extension: person.sources?.extension ?? 'the roster',
    excused: person.sources?.excused ?? 'the roster',
  };
}

function describeTime({ time, late, lateName, lateMarkSource }: LoadedAttempt): SubmissionTime {
  if (time === null) {
    if (!late) return { ms: null };
    const detail = lateName
      ? `the name "${lateName}"`
      : `a late mark in ${lateMarkSource ?? 'the download'}`;
    return { ms: null, source: 'mark', detail };
  }
  // The roster and the teacher's answers rank with a platform, but name themselves.
  const source = time.source === 'platform' && time.detail ? 'teacher' : time.source;
  return { ms: time.ms, source, detail: time.detail ?? sourceNames[time.source] };
}

/** Parses the evidence that a class has stored, by learner. Older versions stored none. */
export function parseEvidence(stored: string | null): ReadonlyMap<string, Evidence> {
  return new Map(JSON.parse(stored ?? '[]'));
}

/** The stored time of a work, with its source if that was recorded. */
export function findSubmissionTime(
  work: Pick<StoredWork, 'attempt' | 'submittedMs'>,
  learner: StoredLearner,
  evidence: Evidence | undefined,
): SubmissionTime {
  const ms = work.submittedMs ?? learner.submittedMs;
  const recorded = evidence?.attempts[getAttemptNumber(work) - 1]?.time;
  // An older version may have regraded the class since, which leaves the evidence behind.
  return recorded?.ms === ms ? recorded : { ms };
}
