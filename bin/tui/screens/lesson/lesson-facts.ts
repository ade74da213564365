import type { MoveFacts, PlayFacts, SearchFacts, StepFacts } from '../../input/key-facts.ts';
import { stepsBeside } from '../../input/way-keys.ts';
import { exercisesOf, type World } from '../../session/world.ts';
import { edges, topOf } from '../../text/page.ts';
import { matchesIn } from '../../text/search.ts';
import { lessonPage } from './lesson-page.ts';
import { isAtEnd, type LessonState, questions, simulationsOf } from './lesson-state.ts';
import { answerTo } from './quiz-state.ts';
import { termsInView } from './terms.ts';

/** What the keys of a lesson and its quiz look at. */
export interface LessonFacts extends MoveFacts, SearchFacts, StepFacts, PlayFacts {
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
export function lessonFacts(state: LessonState, world: World): LessonFacts {
  const page = lessonPage(state, world);
  const question = questions(state)[state.quiz.at ?? -1];
  const answer = question && answerTo(question, state.quiz);
  return {
    ...edges(page, topOf(state.position, page)),
    ...stepsBeside(state, world),
    done: isAtEnd(state, page),
    matches: state.search ? matchesIn(page.lines, state.search.query).length : null,
    questions: page.questions.length,
    terms: termsInView(page, state, world).length,
    exercise: exercisesOf(world.outline, state.id).length > 0,
    simulation: simulationsOf(state).length > 0,
    answered: answer !== undefined,
    right: question && answer !== undefined ? question.choices[answer]!.correct : false,
    lastQuestion: state.quiz.at === page.questions.length - 1,
  };
}
