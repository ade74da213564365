import { appKeys, backKey } from '../../input/app-keys.ts';
import type { DisabledReason, KeyBinding } from '../../input/key-binding.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/world.ts';
import { topOf } from '../../text/page.ts';
import { applyLessonAction } from './lesson-actions.ts';
import type { LessonKeyContext } from './lesson-key-context.ts';
import { type LessonPage, lessonPage } from './lesson-page.ts';
import { getQuestions, isAtEnd, type LessonState, lessonReducer } from './lesson-state.ts';
import { onwardKeys } from './onward-keys.ts';
import { answerTo, isRight, type QuizAction } from './quiz-state.ts';

type QuizKey = KeyBinding<LessonState, LessonKeyContext>;

export const previousQuestionKey: QuizKey = {
  keys: ['shift+tab'],
  description: 'Previous question',
  disabledReason: ({ questionCount }) => questionCount === 0 && 'This lesson has no quiz.',
  press: (state, context) => goToQuestion(state, context, -1),
};

const digits = ['1', '2', '3', '4', '5', '6'];

/** A reader who sees a question can answer it without going there first. */
export const answerInViewKey: QuizKey = {
  keys: digits,
  description: 'Answer the question on screen by number',
  disabledReason: ({ questionCount }) => questionCount === 0 && 'This lesson has no quiz.',
  press: answerInView,
};

const chooseUpKey: QuizKey = {
  keys: ['up', 'k'],
  description: 'Previous choice',
  disabledReason: isAnswered,
  press: (state, context) => actInQuiz(state, context, { type: 'choose-next', by: -1 }),
};

/** The keys while a question has them. */
export const quizKeys: readonly QuizKey[] = [
  {
    keys: ['tab'],
    description: 'Next question, or back to the text after the last one',
    footer: ({ isLastQuestion }) => ({
      rank: 3,
      label: isLastQuestion ? 'continue' : 'next question',
    }),
    press: (state, context) => goToQuestion(state, context, 1),
  },
  previousQuestionKey,
  {
    keys: ['down', 'j'],
    description: 'Next choice',
    footer: { rank: 1, label: 'choose' },
    pairedWith: chooseUpKey,
    disabledReason: isAnswered,
    press: (state, context) => actInQuiz(state, context, { type: 'choose-next', by: 1 }),
  },
  chooseUpKey,
  {
    keys: digits,
    description: 'Answer by number',
    disabledReason: (facts) => facts.isCorrect && isAnswered(facts),
    press: answerByDigit,
  },
  {
    keys: ['enter', 'space'],
    description: 'Submit the selected answer',
    footer: { rank: 1, label: 'answer' },
    disabledReason: isAnswered,
    press: answerQuestion,
  },
  {
    keys: ['r'],
    description: 'Try this question again',
    // Who is right need not try again, but may.
    footer: ({ isCorrect }) => (isCorrect ? null : { rank: 2, label: 'try again' }),
    disabledReason: ({ isAnswered }) => !isAnswered && "You haven't answered this question yet.",
    press: (state, context) => actInQuiz(state, context, { type: 'try-again' }),
  },
  ...onwardKeys,
  {
    ...backKey,
    press: (state, context) =>
      applyLessonAction(state, context, { type: 'quiz', quiz: { type: 'leave-quiz' } }),
  },
  ...appKeys,
];

function isAnswered({ isAnswered: answered }: LessonKeyContext): DisabledReason {
  return answered && 'Already answered. Press r to try again, or Tab to continue.';
}

/** From the text: to an open question; from a question: to its neighbor. */
export function goToQuestion(
  state: LessonState,
  context: ScreenContext,
  by: 1 | -1,
): Outcome<LessonState> {
  const page = lessonPage(state, context);
  const at = state.quiz.at === null ? chooseQuestion(state, page) : state.quiz.at + by;
  if (at >= page.questions.length) return goPastQuestions(state, context);
  if (at < 0) return { state, message: 'This is the first question.' };
  return actInQuiz(state, context, { type: 'enter-question', at });
}

/** The first question that is not answered rightly: in view or below, but at the end of the lesson the first of all. */
function chooseQuestion(state: LessonState, page: LessonPage): number {
  const all = getQuestions(state).map((_, at) => at);
  const open = all.filter((at) => !isRight(getQuestions(state)[at]!, state.quiz));
  const top = topOf(state.position, page);
  const ahead = isAtEnd(state, page) ? all : all.filter((at) => page.questions[at]!.end > top);
  return ahead.find((at) => open.includes(at)) ?? open[0] ?? ahead[0] ?? 0;
}

/** After the last question the text goes on below it. */
function goPastQuestions(state: LessonState, context: ScreenContext): Outcome<LessonState> {
  const page = lessonPage(state, context);
  const left = lessonReducer(state, { type: 'quiz', quiz: { type: 'leave-quiz' } }, page);
  return applyLessonAction(left, context, { type: 'show-line', line: page.questions.at(-1)!.end });
}

function actInQuiz(
  state: LessonState,
  context: ScreenContext,
  quiz: QuizAction,
): Outcome<LessonState> {
  const after = lessonReducer(state, { type: 'quiz', quiz }, lessonPage(state, context));
  return scrollToQuestion(after, context);
}

function answerByDigit(
  state: LessonState,
  context: ScreenContext,
  digit: string,
): Outcome<LessonState> {
  const { length } = getQuestions(state)[state.quiz.at!]!.choices;
  const choice = Number(digit) - 1;
  if (choice >= length) return { state, message: `Choose a number from 1 to ${length}.` };
  return answerQuestion(actInQuiz(state, context, { type: 'choose', choice }).state, context);
}

/** Answers only where it is clear which question is meant. */
function answerInView(
  state: LessonState,
  context: ScreenContext,
  digit: string,
): Outcome<LessonState> {
  const page = lessonPage(state, context);
  const top = topOf(state.position, page);
  const [at, ...others] = page.questions.flatMap(({ start, end }, at) =>
    start >= top && end <= top + page.height && !isRight(getQuestions(state)[at]!, state.quiz)
      ? [at]
      : [],
  );
  if (at === undefined || others.length > 0)
    return { state, message: 'Press Tab to go to a question, then a number to answer it.' };
  return answerByDigit(
    actInQuiz(state, context, { type: 'enter-question', at }).state,
    context,
    digit,
  );
}

/** Keeps the answer as well. */
function answerQuestion(state: LessonState, context: ScreenContext): Outcome<LessonState> {
  const after = actInQuiz(state, context, { type: 'answer' });
  const { id } = getQuestions(state)[state.quiz.at!]!;
  const choice = after.state.quiz.answers[id];
  if (choice === undefined) return after;
  const kept = { effect: 'keep-answer', lesson: state.id, question: id, choice } as const;
  return { ...after, effects: [...(after.effects ?? []), kept] };
}

/** Scrolls so that the question that has the keys is seen, its end as well if it fits; once it is answered its end, where the result stands, comes first. */
function scrollToQuestion(state: LessonState, context: ScreenContext): Outcome<LessonState> {
  const page = lessonPage(state, context);
  const { start, end } = page.questions[state.quiz.at ?? 0] ?? { start: 0, end: 0 };
  const top = topOf(state.position, page);
  const question = getQuestions(state)[state.quiz.at ?? -1];
  // Of a question that is much taller than the screen the choices come first.
  const answered =
    question && answerTo(question, state.quiz) !== undefined && end - start <= page.height + 3;
  const lowest = Math.max(0, answered ? end - page.height : Math.min(start, end - page.height));
  const line = start < top && !answered ? start - 1 : Math.max(Math.min(top, start - 1), lowest);
  return applyLessonAction(state, context, { type: 'show-line', line });
}
