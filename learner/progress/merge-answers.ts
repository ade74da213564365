// Of two computers' answers to a question, the earlier `first` and the later `last` win. Ties go by
// the choice's index, so that both computers end up with the same answer.
import { isDeepStrictEqual } from 'node:util';
import {
  type Answer,
  getOwn,
  lessonProgress,
  type Progress,
  withLesson,
} from './progress-state.ts';

export function mergeAnswer(a: Answer, b: Answer): Answer {
  const earlier = ((a.firstAt ?? 0) - (b.firstAt ?? 0) || a.first - b.first) <= 0 ? a : b;
  const later = (getLastAt(a) - getLastAt(b) || a.last - b.last) >= 0 ? a : b;
  const reviewedAt = Math.max(a.reviewedAt ?? 0, b.reviewedAt ?? 0);
  const merged = { ...earlier, last: later.last, ...(reviewedAt > 0 && { reviewedAt }) };
  return withLastAt(merged, getLastAt(later));
}

/** Dates the answers that differ from `before`. They're later than those, even if the clock is wrong. */
export function dateAnswers(before: Progress, after: Progress, now: number): Progress {
  let progress = after;
  for (const [id, lesson] of Object.entries(after.lessons)) {
    for (const [question, answer] of Object.entries(lesson.answers)) {
      const dated = dateAnswer(getOwn(lessonProgress(before, id).answers, question), answer, now);
      if (dated === answer) continue;
      const answers = { ...lessonProgress(progress, id).answers, [question]: dated };
      progress = withLesson(progress, id, { answers });
    }
  }
  return progress;
}

function dateAnswer(before: Answer | undefined, after: Answer, now: number): Answer {
  if (isDeepStrictEqual(before, after)) return after;
  const earliest = before && before.last !== after.last ? getLastAt(before) + 1 : 0;
  const dated = !before && now > 0 ? { firstAt: now, ...after } : after;
  return withLastAt(dated, Math.max(now, earliest, getLastAt(after)));
}

/** Earlier versions only dated reviews, but a correction still comes after an untouched answer. */
function getLastAt({ first, last, lastAt, reviewedAt = 0 }: Answer): number {
  return Math.max(lastAt ?? (first === last ? 0 : 1), reviewedAt);
}

/** Leaves out a date that goes without saying, so that merging doesn't rewrite undated answers. */
function withLastAt({ lastAt: _, ...answer }: Answer, lastAt: number): Answer {
  return getLastAt(answer) === lastAt ? answer : { ...answer, lastAt };
}
