import {
  findRecapLessons,
  getAnswer,
  initialQuiz,
  listQuizQuestions,
  pickRecapQuestions,
  type QuizState,
  type ReviewQuestion,
} from '../../../../presenter/index.ts';
import type { Lesson } from '../../ports.ts';
import type { ScreenContext } from '../../session/screen-context.ts';

/** The state of the first screen after a long break, which shows a recap and then its questions. */
export interface RecapState {
  readonly kind: 'recap';
  /** The lessons to ask about, by id. Each is null until it has loaded. */
  readonly lessons: Readonly<Record<string, Lesson | null>>;
  /** Null until the lessons have loaded. */
  readonly questions: readonly ReviewQuestion[] | null;
  /** The question on screen, or -1 for the recap itself. */
  readonly index: number;
  readonly quiz: QuizState;
  /** The first visible line. */
  readonly top: number;
}

export function createRecapState({ outline, progress }: ScreenContext): RecapState {
  const ids = findRecapLessons(outline, progress)?.lessons ?? [];
  return {
    kind: 'recap',
    lessons: Object.fromEntries(ids.map((id) => [id, null])),
    questions: ids.length > 0 ? null : [],
    index: -1,
    quiz: initialQuiz,
    top: 0,
  };
}

/** Adds a lesson that has loaded, and picks the questions if it was the last one. */
export function receiveLesson(
  state: RecapState,
  lesson: Lesson,
  { progress }: ScreenContext,
): RecapState {
  if (state.lessons[lesson.id] !== null) return state;
  const lessons = { ...state.lessons, [lesson.id]: lesson };
  const loaded = Object.values(lessons);
  if (!loaded.every((each) => each !== null)) return { ...state, lessons };
  const questions = pickRecapQuestions(listQuizQuestions(loaded), progress);
  return { ...state, lessons, questions };
}

/** Returns the question on screen, unless it has been answered. */
export function getOpenQuestion({
  questions,
  index,
  quiz,
}: RecapState): ReviewQuestion | undefined {
  const question = questions?.[index];
  return question && getAnswer(question, quiz) === undefined ? question : undefined;
}

/** Returns whether another question follows, or may once the lessons have loaded. */
export function hasMoreQuestions({ questions, index }: RecapState): boolean {
  return questions === null || index + 1 < questions.length;
}
