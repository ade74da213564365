import { topOf } from '../../text/page.ts';
import type { Mouse } from '../screen.ts';
import { openSimulation } from '../simulation/open-simulation.ts';
import { lessonPage } from './lesson-page.ts';
import type { LessonState } from './lesson-state.ts';
import { actInLesson, leaveLesson } from './lesson-ways.ts';

/** What the mouse does in a lesson. */
export const lessonMouse: Mouse<LessonState> = {
  focus: (state) => ({ ...state, terms: false }),
  picks: {
    term: (state, world, term) =>
      world.definition(term)
        ? { state: { ...state, terms: term } }
        : { state, says: `“${term}” isn't in the glossary.` },
    question: (state, world, at) =>
      actInLesson(state, world, { type: 'quiz', quiz: { type: 'enter-question', at: Number(at) } }),
    section: (state, world, line) =>
      actInLesson(leaveQuiz(state), world, { type: 'show-line', line: Number(line) }),
    simulation: (state, world, id) => {
      const opened = openSimulation(id, world);
      return { ...leaveLesson(state, opened.go), ...opened };
    },
  },
  // A question that has scrolled away must not keep the keys.
  scroll: (state, world, lines) => {
    const page = lessonPage(state, world);
    const line = topOf(state.position, page) + lines;
    const question = page.questions[state.quiz.at ?? -1];
    const isAway = question && (question.end <= line || question.start >= line + page.height);
    return actInLesson(isAway ? leaveQuiz(state) : state, world, { type: 'show-line', line });
  },
};

function leaveQuiz(state: LessonState): LessonState {
  return { ...state, quiz: { ...state.quiz, at: null } };
}
