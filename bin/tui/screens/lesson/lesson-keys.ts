import { appKeys, backKey, languageKey } from '../../input/app-keys.ts';
import type { Key } from '../../input/key.ts';
import { textKeys } from '../../input/move-keys.ts';
import { matchKeys, searchKey } from '../../input/search-keys.ts';
import type { LessonFacts } from './lesson-facts.ts';
import type { LessonState } from './lesson-state.ts';
import { actInLesson, foldMore, leaveLesson } from './lesson-ways.ts';
import { onwardKeys } from './onward-keys.ts';
import { answerInViewKey, goToQuestion, previousQuestionKey } from './quiz-keys.ts';

/** The keys of a lesson's text. */
export const lessonKeys: readonly Key<LessonState, LessonFacts>[] = [
  ...textKeys((state: LessonState, world, to) => actInLesson(state, world, { type: 'move', to })),
  searchKey(actInLesson),
  ...matchKeys(actInLesson),
  {
    keys: ['tab', 'enter'],
    does: 'Go to the next unanswered question',
    footer: { rank: 4, word: 'quiz' },
    blocked: ({ questions }) => questions === 0 && 'This lesson has no quiz.',
    press: (state, world) => goToQuestion(state, world, 1),
  },
  previousQuestionKey,
  answerInViewKey,
  {
    keys: ['t'],
    does: 'Define the terms on screen',
    footer: { rank: 6, word: 'terms' },
    blocked: ({ terms }) => terms === 0 && 'There are no glossary terms on screen.',
    press: (state) => ({ state: { ...state, terms: true } }),
  },
  {
    keys: ['m'],
    does: 'Expand or collapse the More section',
    footer: { rank: 9, word: 'more' },
    press: foldMore,
  },
  ...onwardKeys,
  languageKey,
  {
    ...backKey,
    press: (state, world) =>
      state.search && !state.search.isBrought
        ? actInLesson(state, world, { type: 'forget-search' })
        : leaveLesson(state, { to: 'back' }),
  },
  ...appKeys,
];

/** The keys while the terms in view are explained. */
export const termsKeys: readonly Key<LessonState, LessonFacts>[] = [
  { ...backKey, press: (state) => ({ state: { ...state, terms: false } }) },
  ...appKeys,
];
