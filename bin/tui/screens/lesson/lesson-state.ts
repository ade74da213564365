import { listQuestions, type SimulationBlock } from '../../../../content/index.ts';
import {
  type QuizAction,
  type QuizState,
  quizReducer,
  resumeQuiz,
} from '../../../../presenter/index.ts';
import type { Lesson, LessonProgress, Question } from '../../ports.ts';
import { type Effect, save } from '../../session/effect.ts';
import {
  clampTop,
  type Movement,
  moveTop,
  type Page,
  positionAt,
  topLineAt,
} from '../../text/page.ts';
import {
  createReadingState,
  type ReadingState,
  type SearchAction,
  searchReducer,
} from '../../text/page-search.ts';

/** The state of the lesson screen. */
export interface LessonState extends ReadingState {
  readonly kind: 'lesson';
  readonly id: string;
  /** Null until the lesson has loaded. */
  readonly lesson: Lesson | null;
  /** Text to scroll to once the lesson has loaded. */
  readonly pendingSearch: string | null;
  readonly quiz: QuizState;
  /**
   * The glossary popup: false if it's closed, true for all terms on screen, or the one term that
   * was clicked.
   */
  readonly termsPopup: boolean | string;
  readonly isMoreExpanded: boolean;
}

export type LessonAction =
  | { readonly type: 'move'; readonly to: Movement }
  | { readonly type: 'show-line'; readonly line: number }
  | SearchAction
  | { readonly type: 'fold-more' }
  | { readonly type: 'quiz'; readonly quiz: QuizAction };

export function createLessonState(id: string, progress: LessonProgress): LessonState {
  const { position } = progress;
  return {
    kind: 'lesson',
    id,
    lesson: null,
    ...createReadingState(position),
    pendingSearch: null,
    quiz: resumeQuiz(progress),
    termsPopup: false,
    isMoreExpanded: false,
  };
}

/** Returns whether the "More" section is expanded, which it always is during a search. */
export function showsMore({ isMoreExpanded, search }: LessonState): boolean {
  return isMoreExpanded || search !== null;
}

/** Applies an action. `page` is the lesson's current layout. */
export function lessonReducer(state: LessonState, action: LessonAction, page: Page): LessonState {
  const top = topLineAt(state.position, page);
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
      return { ...state, isMoreExpanded: !showsMore(state), search: null };
    case 'quiz':
      return { ...state, quiz: quizReducer(state.quiz, action.quiz, getQuestions(state)) };
    default:
      return searchReducer(state, action, page);
  }
}

/** Returns the lesson's questions in order. */
export function getQuestions(state: LessonState): Question[] {
  return state.lesson ? listQuestions(state.lesson) : [];
}

/** Returns the lesson's simulations, including those in a collapsed "More" section. */
export function simulationsOf({ lesson }: LessonState): SimulationBlock[] {
  return lesson?.blocks.filter((block) => block.type === 'simulation') ?? [];
}

/** Returns whether the reader has reached `bodyEnd`, the end of the main text. */
export function isAtEnd(
  { position }: Pick<LessonState, 'position'>,
  page: Page & { readonly bodyEnd: number },
): boolean {
  return topLineAt(position, page) + page.height >= page.bodyEnd;
}

/**
 * Returns the effects that save the reading position, and that mark the lesson as read once the
 * main text is finished.
 */
export function getSaveEffects(
  state: LessonState,
  page: Page & { readonly bodyEnd: number },
  wasRead: boolean,
): Effect[] {
  return [savePosition(state), ...(isAtEnd(state, page) && !wasRead ? [saveAsRead(state)] : [])];
}

export function savePosition({ id, position }: LessonState): Effect {
  return { effect: 'save-debounced', write: (port) => port.saveLessonPosition(id, position) };
}

export function saveAsRead({ id }: LessonState): Effect {
  return save((progress) => progress.saveLessonRead(id));
}
