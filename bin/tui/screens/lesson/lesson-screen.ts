import { searchTable } from '../../input/search-keys.ts';
import { lessonProgress, type World } from '../../session/world.ts';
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
    search: searchTable(actInLesson, ({ search }) => search?.query),
  },
  mode: ({ search, terms, quiz }) => {
    if (search?.typing) return 'search';
    if (terms) return 'terms';
    return quiz.at === null ? 'lesson' : 'quiz';
  },
  facts: lessonFacts,
  open: (id, { progress }) => createLessonState(id, lessonProgress(progress, id)),
  begin: ({ id }) => [{ effect: 'read-lesson', id }],
  seek: (state, seek, world) => showSoughtWords({ ...state, seek }, world),
  isAbout: ({ id }, event) => event.type === 'lesson-read' && event.lesson.id === id,
  hear: {
    'lesson-read': (state, { lesson }, world) => showSoughtWords({ ...state, lesson }, world),
  },
  inFront: ({ kind, id }) => ({ item: { kind, id }, place: { screen: kind, id } }),
  picture: lessonPicture,
  mouse: lessonMouse,
};

/** A lesson that was opened for some words shows them, once it is read. */
function showSoughtWords(state: LessonState, world: World): LessonState {
  if (!state.lesson || state.seek === null) return state;
  const whole = { ...state, more: true };
  return { ...seekWords(whole, state.seek, lessonPage(whole, world)), seek: null };
}
