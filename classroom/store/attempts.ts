import type { JobSummary, StoredWork } from './parse-rows.ts';

/** One attempt at an exercise, with its lateness and score. */
export interface ScoredAttempt<Work extends StoredWork = StoredWork> {
  readonly work: Work;
  readonly job: JobSummary | null;
  readonly lateMs: number;
  readonly percentOff: number;
  /** The fraction of the exercise's points earned after the late penalty, from 0 to 1. */
  readonly share: number;
}

/** Which attempt counts if a student has several. */
export type AttemptRule = 'last' | 'best';

/**
 * Selects the attempt that counts for an exercise, or undefined if none includes it. An attempt
 * without the exercise never replaces an older one. If the teacher chose an attempt, the exercise
 * counts as it was at that point. `attempts` must be ordered oldest first.
 */
export function selectAttempt<Attempt extends ScoredAttempt>(
  attempts: readonly Attempt[],
  rule: AttemptRule,
  chosen: number | null,
): Attempt | undefined {
  const submitted = attempts.filter(({ work }) => work.missing !== 'not-submitted');
  if (chosen !== null) {
    const index = attempts.findIndex(({ work }) => getAttemptNumber(work) === chosen);
    const upToChosen = submitted.filter((one) => index < 0 || attempts.indexOf(one) <= index);
    // If the exercise first appears in a later attempt, it still counts as submitted.
    return upToChosen.length > 0 ? findLastChange(upToChosen) : submitted[0];
  }
  return (rule === 'best' && findBest(submitted)) || findLastChange(submitted);
}

/**
 * Returns the earliest attempt since which the file hasn't changed, so that resubmitting all files
 * doesn't make the unchanged ones late, even in a class that has no `unchangedSince`.
 */
function findLastChange<Attempt extends ScoredAttempt>(
  attempts: readonly Attempt[],
): Attempt | undefined {
  let index = attempts.length - 1;
  while (index > 0 && hasSameJob(attempts[index]!, attempts[index - 1]!)) index -= 1;
  // Teammates' times may only be known after their uploads were numbered.
  const isEarlier = ({ work: a }: Attempt, { work: b }: Attempt): boolean =>
    (a.submittedMs ?? Infinity) < (b.submittedMs ?? -Infinity);
  return attempts
    .slice(index)
    .reduce((first, one) => (isEarlier(one, first) ? one : first), attempts[index]!);
}

function hasSameJob(a: ScoredAttempt, b: ScoredAttempt): boolean {
  return a.work.job !== null && a.work.job === b.work.job;
}

/**
 * Returns the best attempt, preferring the oldest in a tie. If one isn't graded yet, returns that
 * one, so the cell stays pending.
 */
function findBest<Attempt extends ScoredAttempt>(
  attempts: readonly Attempt[],
): Attempt | undefined {
  const waiting = attempts.find(({ job }) => job && !job.done);
  if (waiting) return waiting;
  const graded = attempts.filter(({ job }) => job?.status && job.status !== 'error');
  return (
    graded.reduce<Attempt | undefined>(
      (best, attempt) => (best === undefined || attempt.share > best.share ? attempt : best),
      undefined,
    ) ?? attempts.at(-1)
  );
}

/** Returns an attempt's number, which defaults to 1. */
export function getAttemptNumber({ attempt = 1 }: Pick<StoredWork, 'attempt'>): number {
  return attempt;
}
