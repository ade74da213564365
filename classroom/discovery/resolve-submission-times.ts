import type { Assignment } from '../assignment/assignment.ts';
import { computeLateness, getExtendedDueMs } from '../assignment/late-policy.ts';
import type { UncertainTimes } from '../gradebook/gradebook.ts';
import type { SourcedTime } from '../intake/sourced-time.ts';
import type { ClassSubmissions, LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';

/**
 * Returns the stored time of a student's unchanged submission in epoch ms, or null if there is
 * none.
 */
export type StoredTimeLookup = (learner: string, attempt: LoadedAttempt) => number | null;

/**
 * Determines the submission time that counts for each attempt (one upload of a student's work).
 * From most to least trusted, a time comes from the roster, the learning platform, a git commit,
 * the files in the student's archive (`archive`), or the files in the submissions directory
 * (`files`).
 *
 * The last kind may just be when someone copied or unpacked the files. It can prove that work was
 * on time but must not cause a penalty, so a late one counts as unknown. A time stored for the same
 * files by an earlier run is reused, so that published grades don't change after a copy or an
 * upgrade. The exception is when every stored time is late, which means that those came from a copy
 * too.
 */
export function resolveSubmissionTimes(
  discovered: ClassSubmissions,
  assignment: Assignment,
  getStoredTime: StoredTimeLookup = () => null,
): ClassSubmissions {
  const trustsStoredTimes = discovered.learners.some(({ person, attempts }) =>
    attempts.some((attempt) => {
      const ms = usesFileTime(attempt) ? getStoredTime(person.id, attempt) : null;
      return ms !== null && !incursPenalty(ms, person, assignment);
    }),
  );
  const learners = discovered.learners.map((learner): LearnerSubmissions => {
    const attempts = learner.attempts.map((attempt) => {
      const storedMs = trustsStoredTimes ? getStoredTime(learner.person.id, attempt) : null;
      return { ...attempt, time: resolveTime(learner, attempt, assignment, storedMs) };
    });
    return { ...learner, attempts };
  });
  return { ...discovered, learners };
}

function resolveTime(
  { person }: LearnerSubmissions,
  attempt: LoadedAttempt,
  assignment: Assignment,
  storedMs: number | null,
): SourcedTime | null {
  if (person.submittedMs !== null) {
    const detail = person.sources?.submittedMs ?? `the roster's "submitted" column`;
    return { ms: person.submittedMs, source: 'platform', detail };
  }
  // An uncommitted file's time proves nothing, but if the commit it builds on (`notBefore`) is
  // already late, so is the work.
  const commit = attempt.time?.source === 'files' ? attempt.time.notBefore : undefined;
  const time = commit && incursPenalty(commit.ms, person, assignment) ? commit : attempt.time;
  // `attempt.late` is the platform's late or on-time flag, if it has one. With that flag, a plain
  // file time is discarded, and an archive or commit time, which the student controls, only counts
  // if it agrees.
  const hasLateFlag = attempt.late !== undefined && time !== null && time.source !== 'platform';
  if (
    hasLateFlag &&
    (time.source === 'files' || attempt.late !== incursPenalty(time.ms, person, assignment))
  )
    return null;
  if (hasLateFlag || (time?.source !== 'files' && time?.source !== 'archive')) return time;
  if (storedMs === time.ms) return time;
  const detail = 'an earlier grading of the same files';
  const stored = storedMs === null ? null : { ms: storedMs, source: time.source, detail };
  if (stored && !incursPenalty(stored.ms, person, assignment)) return stored;
  const isLate = incursPenalty(time.ms, person, assignment);
  return time.source === 'files' && isLate ? stored : time;
}

/** Lists the students whose submission time is uncertain in a way that affects the late penalty. */
export function listUncertainTimes(
  { learners }: ClassSubmissions,
  assignment: Assignment,
): UncertainTimes {
  if (assignment.dueMs === null || assignment.late === null) return { unknown: [], byFiles: [] };
  const listIdsWhere = (
    isUncertain: (attempt: LoadedAttempt, learner: LearnerSubmissions) => boolean,
  ) =>
    learners
      .filter(({ attempts }) => attempts.some(({ contents }) => contents.files.size > 0))
      .filter((learner) => learner.attempts.some((attempt) => isUncertain(attempt, learner)))
      .map(({ person }) => person.id);
  return {
    unknown: listIdsWhere(
      (attempt, { person }) =>
        attempt.time === null &&
        (attempt.late === undefined || (hasOnlyLateMark(attempt) && person.extension !== null)),
    ),
    byFiles: listIdsWhere(
      (attempt, { person }) =>
        usesFileTime(attempt) && incursPenalty(attempt.time!.ms, person, assignment),
    ),
    byLearner: listIdsWhere(
      ({ time, late }, { person }) =>
        late === undefined &&
        (time?.source === 'archive' || time?.source === 'commit') &&
        !incursPenalty(time.ms, person, assignment),
    ),
    marked: listIdsWhere(
      (attempt, { person }) => hasOnlyLateMark(attempt) && person.extension === null,
    ),
  };
}

function hasOnlyLateMark({ time, late, lateName }: LoadedAttempt): boolean {
  return time === null && late === true && !lateName;
}

function usesFileTime({ time }: LoadedAttempt): boolean {
  return time?.source === 'files' || time?.source === 'archive';
}

/** Returns whether work submitted at `ms` gets a late penalty. */
export function incursPenalty(
  ms: number,
  { extension }: LearnerSubmissions['person'],
  { dueMs, late, timeZone }: Assignment,
): boolean {
  return (
    computeLateness(ms, getExtendedDueMs(dueMs, extension, timeZone), late, timeZone).percentOff > 0
  );
}
