import { isSameItem, nextStep } from '../../../../learner/index.ts';
import { getAnswer, isAnsweredCorrectly } from '../../../../presenter/index.ts';
import type {
  MoveKeyContext,
  PlayKeyContext,
  SearchKeyContext,
  StepKeyContext,
} from '../../input/key-context.ts';
import { exercisesOf, getPreviousItem, type ScreenContext } from '../../session/screen-context.ts';
import { scrollEdges, topLineAt } from '../../text/page.ts';
import { findMatchingLines } from '../../text/search.ts';
import { lessonPage } from './lesson-page.ts';
import { getQuestions, isAtEnd, type LessonState, simulationsOf } from './lesson-state.ts';
import { termsInView } from './terms.ts';

/** The values that the key bindings of a lesson and its quiz depend on. */
export interface LessonKeyContext
  extends MoveKeyContext,
    SearchKeyContext,
    StepKeyContext,
    PlayKeyContext {
  /** The number of questions in the lesson, and of glossary terms on screen. */
  readonly questionCount: number;
  readonly termCount: number;
  readonly hasExercise: boolean;
  /** These describe the focused question. */
  readonly isAnswered: boolean;
  readonly isCorrect: boolean;
  readonly isLastQuestion: boolean;
}

export function getLessonKeyContext(state: LessonState, context: ScreenContext): LessonKeyContext {
  const page = lessonPage(state, context);
  const question = getQuestions(state)[state.quiz.focused ?? -1];
  const answer = question && getAnswer(question, state.quiz);
  return {
    ...scrollEdges(page, topLineAt(state.position, page)),
    hasPrevious: getPreviousItem(context, state) !== undefined,
    done: isAtEnd(state, page),
    isNext: isSameItem(state, nextStep(context.outline, context.progress)),
    matches: state.search ? findMatchingLines(page.lines, state.search.query).length : null,
    questionCount: page.questions.length,
    termCount: termsInView(page, state, context).length,
    hasExercise: exercisesOf(context.outline, state.id).length > 0,
    hasSimulation: simulationsOf(state).length > 0,
    isAnswered: answer !== undefined,
    isCorrect: question !== undefined && isAnsweredCorrectly(question, state.quiz),
    isLastQuestion: state.quiz.focused === page.questions.length - 1,
  };
}
