import {
  isBackFromBreak,
  listRecapQuestions,
  pickRecapQuestions,
  type ReviewQuestion,
} from '../../../../presenter/index.ts';
import type { Lesson } from '../../ports.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { atQuestion, type ReviewState } from '../review/review-state.ts';
import type { ScreenState } from '../screen-state.ts';

/** The state of a day's first screen. After a long break, index -1 says where the learner stopped. */
export interface RecapState extends ReviewState {
  readonly kind: 'recap';
  readonly isAfterBreak: boolean;
  readonly questions: readonly ReviewQuestion[];
}

export function isRecap(screen: ScreenState): screen is RecapState {
  return screen.kind === 'recap';
}

/** Returns undefined if there was no long break, and no question is due. */
export function createRecapState(context: ScreenContext): RecapState | undefined {
  const { outline, progress, startedAt, recapLessons = [] } = context;
  const isAfterBreak = isBackFromBreak(outline, progress, startedAt);
  const candidates = listRecapQuestions(recapLessons, outline);
  const questions = pickRecapQuestions(candidates, outline, progress, startedAt);
  if (!isAfterBreak && questions.length === 0) return undefined;
  const asked = recapLessons.filter(({ id }) => questions.some(({ lesson }) => lesson === id));
  const lessons = Object.fromEntries(asked.map((lesson) => [lesson.id, lesson]));
  return { kind: 'recap', isAfterBreak, lessons, questions, ...atQuestion(isAfterBreak ? -1 : 0) };
}

/** Replaces a lesson and its questions with those in another language, where it has them. */
export function replaceLesson(
  state: RecapState,
  lesson: Lesson,
  { outline }: ScreenContext,
): RecapState {
  const translated = listRecapQuestions([lesson], outline);
  const questions = state.questions.map(
    (old) => translated.find((each) => each.lesson === old.lesson && each.id === old.id) ?? old,
  );
  return { ...state, lessons: { ...state.lessons, [lesson.id]: lesson }, questions };
}

export function hasMoreQuestions({ questions, index }: RecapState): boolean {
  return index + 1 < questions.length;
}
