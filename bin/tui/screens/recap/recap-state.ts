import { findRecapLessons } from '../../../../presenter/index.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { atQuestion, type ReviewState } from '../review/review-state.ts';

/** The state of the first screen after a long break. It shows a recap at index -1, then questions. */
export interface RecapState extends ReviewState {
  readonly kind: 'recap';
}

export function createRecapState({ outline, progress }: ScreenContext): RecapState {
  const ids = findRecapLessons(outline, progress)?.lessons ?? [];
  return {
    kind: 'recap',
    lessons: Object.fromEntries(ids.map((id) => [id, null])),
    questions: ids.length > 0 ? null : [],
    ...atQuestion(-1),
  };
}

/** Returns whether another question follows, or may once the lessons have loaded. */
export function hasMoreQuestions({ questions, index }: RecapState): boolean {
  return questions === null || index + 1 < questions.length;
}
