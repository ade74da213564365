import { appKeys, backKey, languageKey } from '../../input/app-keys.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import { pagerKeys } from '../../input/move-keys.ts';
import { matchKeys, searchKey } from '../../input/search-keys.ts';
import type { LessonFacts } from './lesson-facts.ts';
import type { LessonState } from './lesson-state.ts';
import { actInLesson, foldMore, leaveLesson } from './lesson-ways.ts';
import { onwardKeys } from './onward-keys.ts';
import { answerInViewKey, goToQuestion, previousQuestionKey } from './quiz-keys.ts';

/** The keys of a lesson's text. */
export const lessonKeys: readonly KeyBinding<LessonState, LessonFacts>[] = [
  ...pagerKeys((state: LessonState, context, to) =>
    actInLesson(state, context, { type: 'move', to }),
  ),
  searchKey(actInLesson),
  ...matchKeys(actInLesson),
  {
    keys: ['tab', 'enter'],
    description: 'Go to the next unanswered question',
    footer: { rank: 4, label: 'quiz' },
    disabledReason: ({ questions }) => questions === 0 && 'This lesson has no quiz.',
    press: (state, context) => goToQuestion(state, context, 1),
  },
  previousQuestionKey,
  answerInViewKey,
  {
    keys: ['t'],
    description: 'Define the terms on screen',
    footer: { rank: 6, label: 'terms' },
    disabledReason: ({ terms }) => terms === 0 && 'There are no glossary terms on screen.',
    press: (state) => ({ state: { ...state, terms: true } }),
  },
  {
    keys: ['m'],
    description: 'Expand or collapse the More section',
    footer: { rank: 9, label: 'more' },
    press: foldMore,
  },
  ...onwardKeys,
  languageKey,
  {
    ...backKey,
    press: (state, context) =>
      state.search && !state.search.isBrought
        ? actInLesson(state, context, { type: 'forget-search' })
        : leaveLesson(state, { to: 'back' }),
  },
  ...appKeys,
];

/** The keys while the terms in view are explained. */
export const termsKeys: readonly KeyBinding<LessonState, LessonFacts>[] = [
  { ...backKey, press: (state) => ({ state: { ...state, terms: false } }) },
  ...appKeys,
];
