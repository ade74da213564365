// Decides which questions the recap asks today. Days are the learner's calendar days, so that nothing
// becomes due between two launches on the same day.
import { type Lesson, listBugQuestions } from '../content/index.ts';
import {
  type CheckpointQuestion,
  type ExerciseItem,
  exerciseProgress,
  findLastReview,
  isExercise,
  isRead,
  itemsOf,
  lessonProgress,
  type Outline,
  type Progress,
  pickQuestions,
} from '../learner/index.ts';
import { listQuizQuestions, type ReviewQuestion } from './lesson/checkpoint.ts';
import { isBackFromBreak } from './recap.ts';

const dayMs = 24 * 60 * 60 * 1000;
/** How long after its exercise passed, or after a wrong answer, a question is due. */
const retryDays = 2;
/** The shortest rest after a correct answer, and the silence after an unanswered review. */
const restDays = 7;

/** What the schedule needs to know about a question. */
export interface RecapQuestion extends CheckpointQuestion {
  /** The exercises that it reviews. Passing any of them makes it due. */
  readonly exercises: readonly string[];
  readonly isBug: boolean;
}

/** Lists the exercises that are old enough for a review, or none if there's no review today. */
export function listRecapExercises(
  outline: Outline,
  progress: Progress,
  now: number,
): ExerciseItem[] {
  if (!isReviewDay(outline, progress, now)) return [];
  return itemsOf(outline)
    .filter(isExercise)
    .filter(({ id }) => getPassDay(id, progress) + retryDays <= toDay(now));
}

/** Lists these lessons' bug questions, and then their quizzes for the exercises that have none. */
export function listRecapQuestions(
  lessons: readonly Lesson[],
  outline: Outline,
): (ReviewQuestion & RecapQuestion)[] {
  const bugs = lessons.flatMap((lesson) =>
    listBugQuestions(lesson).map((question) => ({
      ...question,
      lesson: lesson.id,
      quiz: listQuizQuestions([lesson]),
      exercises: [question.bug!.exercise],
      isBug: true,
    })),
  );
  const others = itemsOf(outline)
    .filter(isExercise)
    .filter(({ id }) => !bugs.some(({ exercises }) => exercises.includes(id)));
  const quizzes = listQuizQuestions(lessons).flatMap((question) => {
    const exercises = others
      .filter(({ exercise }) => exercise.lesson === question.lesson)
      .map(({ id }) => id);
    return exercises.length > 0 ? [{ ...question, exercises, isBug: false }] : [];
  });
  return [...bugs, ...quizzes];
}

/** Picks one of the questions that are due, or two after a long break. */
export function pickRecapQuestions<Question extends RecapQuestion>(
  questions: readonly Question[],
  outline: Outline,
  progress: Progress,
  now: number,
): Question[] {
  if (!isReviewDay(outline, progress, now)) return [];
  const due = questions
    // A lesson that's still ahead of the learner keeps its quiz.
    .filter(({ isBug, lesson }) => isBug || isRead(progress, lesson))
    .filter((question) => getDueDay(question, progress) <= toDay(now));
  const count = isBackFromBreak(outline, progress, now) ? 2 : 1;
  return pickQuestions(due, progress).slice(0, count);
}

function isReviewDay(outline: Outline, progress: Progress, now: number): boolean {
  // A student has a deadline, and shouldn't be held up every day.
  if (outline.assignment?.isActive) return isBackFromBreak(outline, progress, now);
  // Another computer's clock may be a little ahead.
  const last = findLastReview(progress, now + dayMs);
  return !last || toDay(now) - toDay(last.shownAt) >= (last.isAnswered ? 1 : restDays);
}

/** After a correct answer, a question rests for as long as its exercise was old. */
function getDueDay({ lesson, id, choices, exercises }: RecapQuestion, progress: Progress): number {
  const passedOn = Math.min(...exercises.map((exercise) => getPassDay(exercise, progress)));
  const firstDueOn = passedOn + retryDays;
  const answer = lessonProgress(progress, lesson).answers[id];
  if (answer?.reviewedAt === undefined) return firstDueOn;
  const answeredOn = toDay(answer.reviewedAt);
  const isCorrect = choices[answer.last]?.correct;
  const days = isCorrect ? Math.max(restDays, answeredOn - passedOn) : retryDays;
  return Math.max(firstDueOn, answeredOn + days);
}

/** Returns infinity for an exercise that has never passed. */
function getPassDay(exercise: string, progress: Progress): number {
  const { firstPassedAt } = exerciseProgress(progress, exercise);
  return firstPassedAt === undefined ? Number.POSITIVE_INFINITY : toDay(firstPassedAt);
}

/** Numbers the days in the local time zone. */
function toDay(time: number): number {
  const date = new Date(time);
  return Date.UTC(date.getFullYear(), date.getMonth(), date.getDate()) / dayMs;
}
