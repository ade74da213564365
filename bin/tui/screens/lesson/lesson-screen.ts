import { lessonProgress } from '../../../../learner/index.ts';
import { msg } from '../../../../text/messages.ts';
import { searchKeymap } from '../../input/search-keys.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { scrollToPhrase } from '../../text/page-search.ts';
import type { Screen } from '../screen.ts';
import { applyLessonAction } from './lesson-actions.ts';
import { getLessonKeyContext, type LessonKeyContext } from './lesson-key-context.ts';
import { lessonKeys, termsKeys } from './lesson-keys.ts';
import { lessonMouse } from './lesson-mouse.ts';
import { lessonPage } from './lesson-page.ts';
import { createLessonState, type LessonState } from './lesson-state.ts';
import { lessonView } from './lesson-view.ts';
import { quizKeys } from './quiz-keys.ts';

type LessonMode = 'lesson' | 'quiz' | 'terms' | 'search';

/** Shows a lesson, with its quiz and glossary terms. */
export const lessonScreen: Screen<LessonState, LessonKeyContext, LessonMode> = {
  kind: 'lesson',
  modes: {
    lesson: { title: msg('Lesson'), keys: lessonKeys },
    quiz: { title: msg('Quiz'), keys: quizKeys },
    terms: { title: msg('Terms'), keys: termsKeys },
    search: searchKeymap(applyLessonAction, ({ search }) => search?.query),
  },
  mode: ({ search, termsPopup, quiz }) => {
    if (search?.typing) return 'search';
    if (termsPopup) return 'terms';
    return quiz.focused === null ? 'lesson' : 'quiz';
  },
  keyContext: getLessonKeyContext,
  open: (id, { progress }) => createLessonState(id, lessonProgress(progress, id)),
  initialEffects: ({ id }) => [{ effect: 'read-lesson', id }],
  scrollToText: (state, pendingSearch, context) =>
    applyPendingSearch({ ...state, pendingSearch }, context),
  acceptsAction: ({ id }, action) => action.type === 'lesson-read' && action.lesson.id === id,
  reducers: {
    'lesson-read': (state, { lesson }, context) =>
      applyPendingSearch({ ...state, lesson }, context),
  },
  foreground: ({ kind, id }) => ({ item: { kind, id }, place: { screen: kind, id } }),
  view: lessonView,
  mouse: lessonMouse,
};

/** Scrolls to the search text that the lesson was opened with, once it has loaded. */
function applyPendingSearch(state: LessonState, context: ScreenContext): LessonState {
  if (!state.lesson || state.pendingSearch === null) return state;
  const expanded = { ...state, isMoreExpanded: true };
  return {
    ...scrollToPhrase(expanded, state.pendingSearch, lessonPage(expanded, context)),
    pendingSearch: null,
  };
}
