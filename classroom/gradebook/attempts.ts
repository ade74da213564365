import type { JobSummary, StoredWork } from '../store/read-rows.ts';

/** One attempt at an exercise, with what it would count. */
export interface Attempt {
  readonly work: StoredWork;
  readonly job: JobSummary | null;
  readonly lateMs: number;
  readonly percentOff: number;
  /** Share of the exercise's points after lateness, 0 to 1. */
  readonly share: number;
}

/** Which attempt counts where a learner has several. */
export type AttemptRule = 'last' | 'best';

/**
 * The attempt at an exercise that counts; undefined when none holds a file for it. An attempt without the exercise's file never
 * drops an older one. Where the teacher chose an attempt, the exercise counts as it stood with that one.
 * `attempts` come oldest first.
 */
export function chooseAttempt(
  attempts: readonly Attempt[],
  rule: AttemptRule,
  chosen: number | null,
): Attempt | undefined {
  const handedIn = attempts.filter(({ work }) => work.missing !== 'not-submitted');
  if (chosen !== null) {
    const until = handedIn.filter(({ work }) => numberOf(work) <= chosen);
    // Learners who handed this exercise in only later have handed it in.
    return until.length > 0 ? sinceUnchanged(until) : handedIn[0];
  }
  return rule === 'best' ? bestOf(handedIn) : sinceUnchanged(handedIn);
}

/** The last attempt, at the time since when its file is the same: who hands in all files again is not late with each. */
function sinceUnchanged(attempts: readonly Attempt[]): Attempt | undefined {
  let at = attempts.length - 1;
  while (at > 0 && isSame(attempts[at]!, attempts[at - 1]!)) at -= 1;
  return attempts[at];
}

function isSame(one: Attempt, other: Attempt): boolean {
  return one.work.job !== null && one.work.job === other.work.job;
}

/** The oldest of the best. While one is not graded yet, nothing is said. */
function bestOf(attempts: readonly Attempt[]): Attempt | undefined {
  const waiting = attempts.find(({ job }) => job && !job.done);
  if (waiting) return waiting;
  const graded = attempts.filter(({ job }) => job?.status && job.status !== 'error');
  return (
    graded.reduce<Attempt | undefined>(
      (best, one) => (best === undefined || one.share > best.share ? one : best),
      undefined,
    ) ?? attempts.at(-1)
  );
}

/** An attempt's number; the only one is the first. */
export function numberOf({ attempt = 1 }: Pick<StoredWork, 'attempt'>): number {
  return attempt;
}
