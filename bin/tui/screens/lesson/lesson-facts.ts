import type {
  MoveKeyContext,
  PlayKeyContext,
  SearchKeyContext,
  StepKeyContext,
} from '../../input/key-context.ts';
import { getAdjacentSteps } from '../../input/navigation-keys.ts';
import { exercisesOf, type ScreenContext } from '../../session/world.ts';
import { edges, topOf } from '../../text/page.ts';
import { matchesIn } from '../../text/search.ts';
import { lessonPage } from './lesson-page.ts';
import { isAtEnd, type LessonState, questions, simulationsOf } from './lesson-state.ts';
import { answerTo } from './quiz-state.ts';
import { termsInView } from './terms.ts';

/** What the keys of a lesson and its quiz look at. */
export interface LessonFacts
  extends MoveKeyContext,
    SearchKeyContext,
    StepKeyContext,
    PlayKeyContext {
  /** Questions in the lesson, and terms on the visible part. */
  readonly questions: number;
  readonly terms: number;
  /** Has the lesson an exercise? */
  readonly exercise: boolean;
  /** Was the question answered, was it answered rightly, and is it the last one? */
  readonly answered: boolean;
  readonly right: boolean;
  readonly lastQuestion: boolean;
}

/** The facts about a lesson as it is now. */
export function lessonFacts(state: LessonState, context: ScreenContext): LessonFacts {
  const page = lessonPage(state, context);
  const question = questions(state)[state.quiz.at ?? -1];
  const answer = question && answerTo(question, state.quiz);
  return {
    ...edges(page, topOf(state.position, page)),
    ...getAdjacentSteps(state, context),
    done: isAtEnd(state, page),
    matches: state.search ? matchesIn(page.lines, state.search.query).length : null,
    questions: page.questions.length,
    terms: termsInView(page, state, context).length,
    exercise: exercisesOf(context.outline, state.id).length > 0,
    hasSimulation: simulationsOf(state).length > 0,
    answered: answer !== undefined,
    right: question && answer !== undefined ? question.choices[answer]!.correct : false,
    lastQuestion: state.quiz.at === page.questions.length - 1,
  };
}
