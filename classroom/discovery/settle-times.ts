import type { Assignment } from '../assignment/assignment.ts';
import { computeLateness, getExtendedDueMs } from '../assignment/late-policy.ts';
import type { UnsureTimes } from '../gradebook/gradebook.ts';
import type { HandInTime } from '../intake/hand-in-time.ts';
import type { ClassSubmissions, LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';

/** The time that a class has kept for a learner's unchanged submission, ms; null where there is none. */
export type KnownTime = (learner: string, attempt: LoadedAttempt) => number | null;

/**
 * Says when each attempt was handed in, as it counts: the roster's word comes first, then what `intake/hand-in-time.ts` lists.
 *
 * Files in the class's folder carry the day on which somebody copied or unpacked them. They can show that work was in time, but
 * such a day must not cost points, so a later one counts as unknown. A time that the class has kept of the same files stays:
 * grades that learners were told do not change because a folder was copied, or because the course has another version. Only where
 * all kept times are late, they are those of a copy, too.
 */
export function settleTimes(
  arrivals: ClassSubmissions,
  assignment: Assignment,
  known: KnownTime = () => null,
): ClassSubmissions {
  const hasKeptTimes = arrivals.learners.some(({ person, attempts }) =>
    attempts.some((attempt) => {
      const ms = isByFiles(attempt) ? known(person.id, attempt) : null;
      return ms !== null && !costsPoints(ms, person, assignment);
    }),
  );
  const learners = arrivals.learners.map((learner): LearnerSubmissions => {
    const attempts = learner.attempts.map((attempt) => {
      const kept = hasKeptTimes ? known(learner.person.id, attempt) : null;
      return { ...attempt, time: settleTime(learner, attempt, assignment, kept) };
    });
    return { ...learner, attempts };
  });
  return { ...arrivals, learners };
}

function settleTime(
  { person }: LearnerSubmissions,
  attempt: LoadedAttempt,
  assignment: Assignment,
  keptMs: number | null,
): HandInTime | null {
  if (person.submittedMs !== null) {
    const detail = person.sources?.submittedMs ?? `the roster's "submitted" column`;
    return { ms: person.submittedMs, source: 'platform', detail };
  }
  // The time of an uncommitted file proves nothing, but a late commit underneath it does.
  const commit = attempt.time?.source === 'files' ? attempt.time.notBefore : undefined;
  const time = commit && costsPoints(commit.ms, person, assignment) ? commit : attempt.time;
  // Learners choose the times of their files and commits, so these count only where they agree with the school's mark.
  const isMarked = attempt.late !== undefined && time !== null && time.source !== 'platform';
  if (
    isMarked &&
    (time.source === 'files' || attempt.late !== costsPoints(time.ms, person, assignment))
  )
    return null;
  if (isMarked || (time?.source !== 'files' && time?.source !== 'archive')) return time;
  if (keptMs === time.ms) return time;
  const detail = 'an earlier grading of the same files';
  const kept = keptMs === null ? null : { ms: keptMs, source: time.source, detail };
  if (kept && !costsPoints(kept.ms, person, assignment)) return kept;
  const isLate = costsPoints(time.ms, person, assignment);
  return time.source === 'files' && isLate ? kept : time;
}

/** Lists whose time is unsure in a way that matters. */
export function listUnsureTimes(
  { learners }: ClassSubmissions,
  assignment: Assignment,
): UnsureTimes {
  if (assignment.dueMs === null || assignment.late === null) return { unknown: [], byFiles: [] };
  const idsOf = (isUnsure: (attempt: LoadedAttempt, learner: LearnerSubmissions) => boolean) =>
    learners
      .filter(({ attempts }) => attempts.some(({ contents }) => contents.files.size > 0))
      .filter((learner) => learner.attempts.some((attempt) => isUnsure(attempt, learner)))
      .map(({ person }) => person.id);
  return {
    unknown: idsOf(
      (attempt, { person }) =>
        attempt.time === null &&
        (attempt.late === undefined || (isOnlyMarked(attempt) && person.extension !== null)),
    ),
    byFiles: idsOf(
      (attempt, { person }) =>
        isByFiles(attempt) && costsPoints(attempt.time!.ms, person, assignment),
    ),
    byLearner: idsOf(
      ({ time, late }, { person }) =>
        late === undefined &&
        (time?.source === 'archive' || time?.source === 'commit') &&
        !costsPoints(time.ms, person, assignment),
    ),
    marked: idsOf((attempt, { person }) => isOnlyMarked(attempt) && person.extension === null),
  };
}

function isOnlyMarked({ time, late, lateName }: LoadedAttempt): boolean {
  return time === null && late === true && !lateName;
}

function isByFiles({ time }: LoadedAttempt): boolean {
  return time?.source === 'files' || time?.source === 'archive';
}

/** Whether work that a learner submitted at `ms` gets a late penalty. */
export function costsPoints(
  ms: number,
  { extension }: LearnerSubmissions['person'],
  { dueMs, late, timeZone }: Assignment,
): boolean {
  return (
    computeLateness(ms, getExtendedDueMs(dueMs, extension, timeZone), late, timeZone).percentOff > 0
  );
}
