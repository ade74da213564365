import { t } from '../../../../text/messages.ts';
import { topLineAt } from '../../text/page.ts';
import type { MouseHandlers } from '../screen.ts';
import { applyLessonAction } from './lesson-actions.ts';
import { openLessonSimulation } from './lesson-navigation-keys.ts';
import { lessonPage } from './lesson-page.ts';
import type { LessonState } from './lesson-state.ts';

/** Mouse handlers for the lesson screen. */
export const lessonMouse: MouseHandlers<LessonState> = {
  focus: (state) => ({ ...state, termsPopup: false }),
  onClick: {
    term: (state, context, term) =>
      context.definition(term)
        ? { state: { ...state, termsPopup: term } }
        : { state, message: t("“{term}” isn't in the glossary.", { term }) },
    question: (state, context, index) =>
      applyLessonAction(state, context, {
        type: 'quiz',
        quiz: { type: 'enter-question', at: Number(index) },
      }),
    section: (state, context, line) =>
      applyLessonAction(leaveQuiz(state), context, { type: 'show-line', line: Number(line) }),
    simulation: openLessonSimulation,
  },
  // A question loses focus when it scrolls out of view.
  scroll: (state, context, lines) => {
    const page = lessonPage(state, context);
    const line = topLineAt(state.position, page) + lines;
    const question = page.questions[state.quiz.focused ?? -1];
    const isOffScreen = question && (question.end <= line || question.start >= line + page.height);
    return applyLessonAction(isOffScreen ? leaveQuiz(state) : state, context, {
      type: 'show-line',
      line,
    });
  },
};

function leaveQuiz(state: LessonState): LessonState {
  return { ...state, quiz: { ...state.quiz, focused: null } };
}
