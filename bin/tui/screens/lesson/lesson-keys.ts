import { msg } from '../../../../text/messages.ts';
import { appKeys, backKey, languageKey } from '../../input/app-keys.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import { pagerKeys } from '../../input/move-keys.ts';
import { matchKeys, searchKey } from '../../input/search-keys.ts';
import { applyLessonAction, leaveLesson, toggleMore } from './lesson-actions.ts';
import type { LessonKeyContext } from './lesson-key-context.ts';
import { lessonNavigationKeys } from './lesson-navigation-keys.ts';
import type { LessonState } from './lesson-state.ts';
import { answerInViewKey, goToQuestion, previousQuestionKey } from './quiz-keys.ts';

/** The bindings while reading a lesson. */
export const lessonKeys: readonly KeyBinding<LessonState, LessonKeyContext>[] = [
  ...pagerKeys((state: LessonState, context, to) =>
    applyLessonAction(state, context, { type: 'move', to }),
  ),
  searchKey(applyLessonAction),
  ...matchKeys(applyLessonAction),
  {
    keys: ['tab', 'enter'],
    description: msg('Go to the next unanswered question'),
    footer: { rank: 4, label: msg('key::quiz') },
    disabledReason: ({ questionCount }) => questionCount === 0 && msg('This lesson has no quiz.'),
    press: (state, context) => goToQuestion(state, context, 1),
  },
  previousQuestionKey,
  answerInViewKey,
  {
    keys: ['t'],
    description: msg('Define the terms on screen'),
    footer: { rank: 6, label: msg('key::terms') },
    disabledReason: ({ termCount }) =>
      termCount === 0 && msg('There are no glossary terms on screen.'),
    press: (state) => ({ state: { ...state, termsPopup: true } }),
  },
  {
    keys: ['m'],
    description: msg('Expand or collapse the More section'),
    footer: { rank: 9, label: msg('key::more') },
    press: toggleMore,
  },
  ...lessonNavigationKeys,
  languageKey,
  {
    ...backKey,
    press: (state, context) =>
      state.search && !state.search.isPrefilled
        ? applyLessonAction(state, context, { type: 'clear-search' })
        : leaveLesson(state, { to: 'back' }),
  },
  ...appKeys,
];

/** The bindings while the glossary popup is open. */
export const termsKeys: readonly KeyBinding<LessonState, LessonKeyContext>[] = [
  { ...backKey, press: (state) => ({ state: { ...state, termsPopup: false } }) },
  ...appKeys,
];
