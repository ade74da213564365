import { describe, expect, it } from 'vitest';
import { courseRoot } from '../grader/index.ts';
import { readCourseOutline } from '../learner/outline/course-outline.ts';
import { getCorePath, isExercise, type Outline } from '../learner/outline/outline.ts';
import { recordGrading } from '../learner/progress/exercise-progress.ts';
import {
  markLessonRead,
  markVisited,
  noProgress,
  type Progress,
  reviewQuestion,
} from '../learner/progress/progress-state.ts';
import { markReviewShown } from '../learner/progress/reviews.ts';
import { getCourseLessons } from '../test/support/course-lessons.ts';
import { listRecapExercises, listRecapQuestions, pickRecapQuestions } from './recap-questions.ts';

const { outline } = await readCourseOutline(courseRoot);
const questions = listRecapQuestions(getCourseLessons(), outline);
type Question = (typeof questions)[number];

const at = (day: number, hour = 20): number => new Date(2026, 4, day, hour).getTime();
const pass = (progress: Progress, exercise: string, time: number): Progress =>
  recordGrading(progress, { exercise, status: 'passed', points: 1, maxPoints: 1 }, time);
const built = pass(noProgress, 'etcd/watch', at(1));
const [first, second] = questions.filter(({ exercises }) => exercises.includes('etcd/watch'));

/** Returns what a learner who comes every day is asked. */
function pick(progress: Progress, now: number, from = questions): Question[] {
  return pickRecapQuestions(from, outline, markVisited(progress, now - 1), now);
}

function answer(progress: Progress, question: Question, isRight: boolean, now: number): Progress {
  const choice = question.choices.findIndex(({ correct }) => correct === isRight);
  const shown = markReviewShown(progress, [question], now);
  return reviewQuestion(shown, question.lesson, question.id, choice, now);
}

function findDueDay(progress: Progress, after: number): number | undefined {
  const days = Array.from({ length: 60 }, (_, index) => after + index);
  return days.find((day) => pick(progress, at(day), [first!]).length > 0);
}

it('has two bug questions for each component on the core path, and nothing else', () => {
  const parts = getCorePath(outline).filter(
    (item) => isExercise(item) && item.id !== 'start/warm-up',
  );
  expect(parts).toHaveLength(8);
  for (const { id } of parts) {
    const about = questions.filter(({ exercises }) => exercises.includes(id));
    expect(
      about.map(({ isBug }) => isBug),
      id,
    ).toEqual([true, true]);
  }
});

describe('a question is due', () => {
  it('from the morning of the second day after its exercise passed', () => {
    expect(pick(built, at(2, 23))).toEqual([]);
    expect(pick(built, at(3, 6))).toEqual([first]);
    expect(listRecapExercises(outline, built, at(2, 23))).toEqual([]);
    expect(listRecapExercises(outline, built, at(3, 6))).toMatchObject([{ id: 'etcd/watch' }]);
  });

  it('two days after a miss', () => {
    expect(findDueDay(answer(built, first!, false, at(10)), 10)).toBe(12);
  });

  it('a week after a correct answer', () => {
    expect(findDueDay(answer(built, first!, true, at(3)), 3)).toBe(10);
  });

  it('20 days after a correct answer, if the exercise was 20 days old', () => {
    expect(findDueDay(answer(built, first!, true, at(21)), 21)).toBe(41);
  });
});

it('asks a missed question before a new one', () => {
  expect(pick(answer(built, second!, false, at(3)), at(5))).toEqual([second]);
});

it('asks nothing more on the same day', () => {
  const answered = answer(built, first!, true, at(3, 6));
  expect(pick(answered, at(3, 23))).toEqual([]);
  expect(pick(answered, at(4, 6))).toEqual([second]);
});

describe('a review that was left unanswered', () => {
  it('silences reviews for a week', () => {
    expect(findDueDay(markReviewShown(built, [second!], at(3)), 3)).toBe(10);
  });

  it("isn't answered by an earlier answer, or by a checkpoint", () => {
    const left = markReviewShown(answer(built, first!, false, at(3)), [first!], at(5));
    expect(findDueDay(reviewQuestion(left, 'etcd/watch', 'other', 0, at(6)), 6)).toBe(12);
  });

  it('is ignored if the clock was far ahead', () => {
    expect(findDueDay(markReviewShown(built, [second!], at(400)), 3)).toBe(3);
  });
});

it('asks two after a week away, and answering one of them is enough', () => {
  const due = pickRecapQuestions(questions, outline, built, at(8));
  expect(due).toEqual([first, second]);
  const answered = answer(markReviewShown(built, due, at(8)), second!, true, at(8));
  expect(pick(answered, at(9))).toEqual([first]);
});

it('waits for a week away during an assignment', () => {
  const assigned = { ...outline, assignment: { isActive: true } } as Outline;
  expect(pickRecapQuestions(questions, assigned, built, at(7))).toEqual([]);
  expect(pickRecapQuestions(questions, assigned, built, at(8))).toHaveLength(2);
});

it("falls back to the lesson's quiz once it's read, and leaves the checkpoint's questions alone", () => {
  const progress = pass(noProgress, 'etcd/lease', at(1));
  expect(pick(progress, at(3))).toEqual([]);
  const about = questions.filter(({ exercises }) => exercises.includes('etcd/lease'));
  expect(pick(markLessonRead(progress, about[0]!.lesson, at(1)), at(3))).toEqual([about[0]]);
  expect(questions.filter(({ checkpoint }) => checkpoint)).toEqual([]);
});

it('shows at most one review a day over ten weeks, and gets to every bug question', () => {
  const exercises = getCorePath(outline).filter(isExercise);
  const seen = new Set<Question>();
  let progress = noProgress;
  for (let day = 1; day <= 70; day++) {
    const reviews: Question[][] = [];
    for (const hour of [0, 12, 23]) {
      const now = at(day, hour);
      const due = pickRecapQuestions(questions, outline, progress, now);
      progress = markVisited(markReviewShown(progress, due, now), now);
      if (due.length > 0) reviews.push(due);
      for (const question of day % 20 === 0 ? [] : due) {
        seen.add(question);
        progress = answer(progress, question, day % 4 !== 0, now);
      }
    }
    expect(reviews.flat().length, `day ${day}`).toBeLessThanOrEqual(1);
    const next = exercises[day - 1];
    if (next) progress = pass(progress, next.id, at(day, 23));
  }
  expect(seen).toEqual(new Set(questions.filter(({ isBug }) => isBug)));
});
