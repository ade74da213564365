import { topOf } from '../../text/page.ts';
import type { MouseHandlers } from '../screen.ts';
import { openSimulation } from '../simulation/open-simulation.ts';
import { lessonPage } from './lesson-page.ts';
import type { LessonState } from './lesson-state.ts';
import { actInLesson, leaveLesson } from './lesson-ways.ts';

/** What the mouse does in a lesson. */
export const lessonMouse: MouseHandlers<LessonState> = {
  focus: (state) => ({ ...state, terms: false }),
  onClick: {
    term: (state, context, term) =>
      context.definition(term)
        ? { state: { ...state, terms: term } }
        : { state, message: `“${term}” isn't in the glossary.` },
    question: (state, context, at) =>
      actInLesson(state, context, {
        type: 'quiz',
        quiz: { type: 'enter-question', at: Number(at) },
      }),
    section: (state, context, line) =>
      actInLesson(leaveQuiz(state), context, { type: 'show-line', line: Number(line) }),
    simulation: (state, context, id) => {
      const opened = openSimulation(id, context);
      return { ...leaveLesson(state, opened.navigation), ...opened };
    },
  },
  // A question that has scrolled away must not keep the keys.
  scroll: (state, context, lines) => {
    const page = lessonPage(state, context);
    const line = topOf(state.position, page) + lines;
    const question = page.questions[state.quiz.at ?? -1];
    const isAway = question && (question.end <= line || question.start >= line + page.height);
    return actInLesson(isAway ? leaveQuiz(state) : state, context, { type: 'show-line', line });
  },
};

function leaveQuiz(state: LessonState): LessonState {
  return { ...state, quiz: { ...state.quiz, at: null } };
}
