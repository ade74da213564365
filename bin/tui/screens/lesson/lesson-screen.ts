import { searchKeymap } from '../../input/search-keys.ts';
import { lessonProgress, type ScreenContext } from '../../session/world.ts';
import { seekWords } from '../../text/page-search.ts';
import type { Screen } from '../screen.ts';
import { type LessonFacts, lessonFacts } from './lesson-facts.ts';
import { lessonKeys, termsKeys } from './lesson-keys.ts';
import { lessonMouse } from './lesson-mouse.ts';
import { lessonPage } from './lesson-page.ts';
import { lessonPicture } from './lesson-picture.ts';
import { createLessonState, type LessonState } from './lesson-state.ts';
import { actInLesson } from './lesson-ways.ts';
import { quizKeys } from './quiz-keys.ts';

type LessonMode = 'lesson' | 'quiz' | 'terms' | 'search';

/** A lesson: its text, the quiz in it, the terms that it explains. */
export const lessonScreen: Screen<LessonState, LessonFacts, LessonMode> = {
  kind: 'lesson',
  modes: {
    lesson: { title: 'Lesson', keys: lessonKeys },
    quiz: { title: 'Quiz', keys: quizKeys },
    terms: { title: 'Terms', keys: termsKeys },
    search: searchKeymap(actInLesson, ({ search }) => search?.query),
  },
  mode: ({ search, terms, quiz }) => {
    if (search?.typing) return 'search';
    if (terms) return 'terms';
    return quiz.at === null ? 'lesson' : 'quiz';
  },
  keyContext: lessonFacts,
  open: (id, { progress }) => createLessonState(id, lessonProgress(progress, id)),
  initialEffects: ({ id }) => [{ effect: 'read-lesson', id }],
  scrollToText: (state, seek, context) => showSoughtWords({ ...state, seek }, context),
  acceptsAction: ({ id }, event) => event.type === 'lesson-read' && event.lesson.id === id,
  reducers: {
    'lesson-read': (state, { lesson }, context) => showSoughtWords({ ...state, lesson }, context),
  },
  foreground: ({ kind, id }) => ({ item: { kind, id }, place: { screen: kind, id } }),
  view: lessonPicture,
  mouse: lessonMouse,
};

/** A lesson that was opened for some words shows them, once it is read. */
function showSoughtWords(state: LessonState, context: ScreenContext): LessonState {
  if (!state.lesson || state.seek === null) return state;
  const whole = { ...state, more: true };
  return { ...seekWords(whole, state.seek, lessonPage(whole, context)), seek: null };
}
