import { questionsOf } from '../../../../content/index.ts';
import type { Lesson, LessonProgress, Question } from '../../ports.ts';
import type { Effect } from '../../session/effect.ts';
import { clampTop, type Movement, moveTop, type Page, positionAt, topOf } from '../../text/page.ts';
import {
  type Reading,
  type SearchAction,
  startReading,
  updateSearch,
} from '../../text/page-search.ts';
import { type QuizAction, type QuizState, resumeQuiz, updateQuiz } from './quiz-state.ts';

/** A lesson that is open. */
export interface LessonState extends Reading {
  readonly kind: 'lesson';
  readonly id: string;
  /** Null until its text is read. */
  readonly lesson: Lesson | null;
  /** Words to open the text at, until it is read. */
  readonly seek: string | null;
  readonly quiz: QuizState;
  /** Are the terms in view explained? After a click on one, it is that term. */
  readonly terms: boolean | string;
  /** Is what stands under "More" unfolded? */
  readonly more: boolean;
}

export type LessonAction =
  | { readonly type: 'move'; readonly to: Movement }
  | { readonly type: 'show-line'; readonly line: number }
  | SearchAction
  | { readonly type: 'fold-more' }
  | { readonly type: 'quiz'; readonly quiz: QuizAction };

/** A lesson as it is when it opens. */
export function createLessonState(id: string, progress: LessonProgress): LessonState {
  const { position } = progress;
  return {
    kind: 'lesson',
    id,
    lesson: null,
    ...startReading(position),
    seek: null,
    quiz: resumeQuiz(progress),
    terms: false,
    more: false,
  };
}

/** Is the section "More" unfolded? A search looks everywhere. */
export function showsMore({ more, search }: LessonState): boolean {
  return more || search !== null;
}

/** The lesson after an action. `page` is the text as it is laid out now. */
export function updateLesson(state: LessonState, action: LessonAction, page: Page): LessonState {
  const top = topOf(state.position, page);
  const showLine = (line: number): LessonState => ({
    ...state,
    position: positionAt(clampTop(line, page), page),
  });
  switch (action.type) {
    case 'move':
      return showLine(moveTop(action.to, top, page));
    case 'show-line':
      return showLine(action.line);
    case 'fold-more':
      return { ...state, more: !showsMore(state), search: null };
    case 'quiz':
      return { ...state, quiz: updateQuiz(state.quiz, action.quiz, questions(state)) };
    default:
      return updateSearch(state, action, page);
  }
}

/** All questions of the lesson, in order. */
export function questions(state: LessonState): Question[] {
  return state.lesson ? questionsOf(state.lesson) : [];
}

/** The ids of the lesson's simulations, also of those under a "More" that is folded. */
export function simulationsOf({ lesson }: LessonState): string[] {
  return lesson?.blocks.flatMap((block) => (block.type === 'simulation' ? [block.name] : [])) ?? [];
}

/** Has the reader come to line `bodyEnd`, below which there is only what can be looked up? */
export function isAtEnd(
  { position }: Pick<LessonState, 'position'>,
  page: Page & { readonly bodyEnd: number },
): boolean {
  return topOf(position, page) + page.height >= page.bodyEnd;
}

/** What is to be kept after the reader has moved: the place and, at line `bodyEnd`, where only sources follow, that the lesson was read. */
export function askToKeep(
  state: LessonState,
  page: Page & { readonly bodyEnd: number },
  wasRead: boolean,
): Effect[] {
  return [
    { effect: 'keep-position', lesson: state.id, position: state.position },
    ...(isAtEnd(state, page) && !wasRead
      ? [{ effect: 'keep-read', lesson: state.id } as const]
      : []),
  ];
}
