// The recap's questions are recorded in `skipped` as soon as they're shown, because a learner can
// leave by closing the terminal. One that has no later answer was left unanswered.
import { getOwn, lessonProgress, type Progress } from './progress-state.ts';

interface QuestionRef {
  readonly lesson: string;
  readonly id: string;
}

/** When the recap last showed questions, and whether the learner answered any of them. */
interface LastReview {
  readonly shownAt: number;
  readonly isAnswered: boolean;
}

const keyPattern = /^review (.+)#(.+)$/;

/** Records that the recap showed these questions. */
export function markReviewShown(
  progress: Progress,
  questions: readonly QuestionRef[],
  now: number,
): Progress {
  if (questions.length === 0) return progress;
  const marks = Object.fromEntries(
    questions.map(({ lesson, id }) => [`review ${lesson}#${id}`, now]),
  );
  return { ...progress, skipped: { ...progress.skipped, ...marks } };
}

/** Returns the last review up to `until`. A later one was saved by a clock that was wrong. */
export function findLastReview(progress: Progress, until: number): LastReview | undefined {
  const shown = Object.entries(progress.skipped ?? {}).flatMap(([key, at]) => {
    const [, lesson, id] = keyPattern.exec(key) ?? [];
    if (!lesson || !id || at > until) return [];
    return [{ at, answer: getOwn(lessonProgress(progress, lesson).answers, id) }];
  });
  if (shown.length === 0) return undefined;
  const shownAt = Math.max(...shown.map(({ at }) => at));
  const isAnswered = shown.some(
    ({ at, answer }) => at === shownAt && (answer?.reviewedAt ?? 0) >= at,
  );
  return { shownAt, isAnswered };
}
