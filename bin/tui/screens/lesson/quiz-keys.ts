// Key bindings for the quiz questions in a lesson's text. Tab moves the focus from the text to a
// question, where `quizKeys` apply until the reader leaves it. When the footer is short of space,
// the highest `rank` is dropped first.

import { getAnswer, isAnsweredCorrectly, type QuizAction } from '../../../../presenter/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { DisabledReason, KeyBinding } from '../../input/key-binding.ts';
import { save } from '../../session/effect.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { topLineAt } from '../../text/page.ts';
import { applyLessonAction } from './lesson-actions.ts';
import type { LessonKeyContext } from './lesson-key-context.ts';
import { lessonNavigationKeys } from './lesson-navigation-keys.ts';
import { type LessonPage, lessonPage } from './lesson-page.ts';
import { getQuestions, isAtEnd, type LessonState, lessonReducer } from './lesson-state.ts';

type QuizKey = KeyBinding<LessonState, LessonKeyContext>;

export const previousQuestionKey: QuizKey = {
  keys: ['shift+tab'],
  description: msg('Previous question'),
  disabledReason: ({ questionCount }) => questionCount === 0 && msg('This lesson has no quiz.'),
  press: (state, context) => goToQuestion(state, context, -1),
};

const digits = ['1', '2', '3', '4', '5', '6'];

/** Lets the reader answer a visible question without focusing it first. */
export const answerInViewKey: QuizKey = {
  keys: digits,
  description: msg('Answer the question on screen by number'),
  disabledReason: ({ questionCount }) => questionCount === 0 && msg('This lesson has no quiz.'),
  press: answerInView,
};

const chooseUpKey: QuizKey = {
  keys: ['up', 'k'],
  description: msg('quiz::Previous choice'),
  disabledReason: isAnswered,
  press: (state, context) => applyQuizAction(state, context, { type: 'choose-next', by: -1 }),
};

/** The bindings while a question has focus. */
export const quizKeys: readonly QuizKey[] = [
  {
    keys: ['tab'],
    description: msg('Next question, or back to the text after the last one'),
    footer: ({ isLastQuestion }) => ({
      rank: 3,
      label: isLastQuestion ? msg('key::continue') : msg('key::next question'),
    }),
    press: (state, context) => goToQuestion(state, context, 1),
  },
  previousQuestionKey,
  {
    keys: ['down', 'j'],
    description: msg('quiz::Next choice'),
    footer: { rank: 1, label: msg('key::choose') },
    pairedWith: chooseUpKey,
    disabledReason: isAnswered,
    press: (state, context) => applyQuizAction(state, context, { type: 'choose-next', by: 1 }),
  },
  chooseUpKey,
  {
    keys: digits,
    description: msg('Answer by number'),
    disabledReason: (keyContext) => keyContext.isCorrect && isAnswered(keyContext),
    press: answerByDigit,
  },
  {
    keys: ['enter', 'space'],
    description: msg('Submit the selected answer'),
    footer: { rank: 1, label: msg('quiz::answer') },
    disabledReason: isAnswered,
    press: answerQuestion,
  },
  {
    keys: ['r'],
    description: msg('Try this question again'),
    // Retrying a correct answer works, but the footer doesn't suggest it.
    footer: ({ isCorrect }) => (isCorrect ? null : { rank: 2, label: msg('key::try again') }),
    disabledReason: ({ isAnswered }) =>
      !isAnswered && msg("You haven't answered this question yet."),
    press: (state, context) => applyQuizAction(state, context, { type: 'try-again' }),
  },
  ...lessonNavigationKeys,
  {
    ...backKey,
    press: (state, context) =>
      applyLessonAction(state, context, { type: 'quiz', quiz: { type: 'leave-quiz' } }),
  },
  ...appKeys,
];

/**
 * Returns the message for a key that is disabled because the question has been answered, or else
 * false.
 */
function isAnswered(keyContext: LessonKeyContext): DisabledReason {
  return (
    keyContext.isAnswered && msg('Already answered. Press r to try again, or Tab to continue.')
  );
}

/**
 * From the text, focuses an unsolved question. From a question, focuses the next or previous one.
 */
export function goToQuestion(
  state: LessonState,
  context: ScreenContext,
  by: 1 | -1,
): Outcome<LessonState> {
  const page = lessonPage(state, context);
  const index = state.quiz.focused === null ? chooseQuestion(state, page) : state.quiz.focused + by;
  if (index >= page.questions.length) return goPastQuestions(state, context);
  if (index < 0) return { state, message: t('This is the first question.') };
  return applyQuizAction(state, context, { type: 'enter-question', at: index });
}

/**
 * Picks the first unsolved question on screen or below. At the end of the lesson, considers all
 * questions.
 */
function chooseQuestion(state: LessonState, page: LessonPage): number {
  const indexes = getQuestions(state).map((_, index) => index);
  const unsolved = indexes.filter(
    (index) => !isAnsweredCorrectly(getQuestions(state)[index]!, state.quiz),
  );
  const top = topLineAt(state.position, page);
  const ahead = isAtEnd(state, page)
    ? indexes
    : indexes.filter((index) => page.questions[index]!.end > top);
  return ahead.find((index) => unsolved.includes(index)) ?? unsolved[0] ?? ahead[0] ?? 0;
}

/** Leaves the quiz and continues with the text below the last question. */
function goPastQuestions(state: LessonState, context: ScreenContext): Outcome<LessonState> {
  const page = lessonPage(state, context);
  const unfocused = lessonReducer(state, { type: 'quiz', quiz: { type: 'leave-quiz' } }, page);
  return applyLessonAction(unfocused, context, {
    type: 'show-line',
    line: page.questions.at(-1)!.end,
  });
}

function applyQuizAction(
  state: LessonState,
  context: ScreenContext,
  quiz: QuizAction,
): Outcome<LessonState> {
  const next = lessonReducer(state, { type: 'quiz', quiz }, lessonPage(state, context));
  return scrollToQuestion(next, context);
}

function answerByDigit(
  state: LessonState,
  context: ScreenContext,
  digit: string,
): Outcome<LessonState> {
  const { length } = getQuestions(state)[state.quiz.focused!]!.choices;
  const choice = Number(digit) - 1;
  if (choice >= length)
    return { state, message: t('Choose a number from 1 to {count}.', { count: length }) };
  return answerQuestion(applyQuizAction(state, context, { type: 'choose', choice }).state, context);
}

/** Answers the question on screen, but only if exactly one unsolved question is visible. */
function answerInView(
  state: LessonState,
  context: ScreenContext,
  digit: string,
): Outcome<LessonState> {
  const page = lessonPage(state, context);
  const top = topLineAt(state.position, page);
  const [index, ...others] = page.questions.flatMap(({ start, end }, index) =>
    start >= top &&
    end <= top + page.height &&
    !isAnsweredCorrectly(getQuestions(state)[index]!, state.quiz)
      ? [index]
      : [],
  );
  if (index === undefined || others.length > 0)
    return { state, message: t('Press Tab to go to a question, then a number to answer it.') };
  return answerByDigit(
    applyQuizAction(state, context, { type: 'enter-question', at: index }).state,
    context,
    digit,
  );
}

/** Submits the selected choice and saves it. */
function answerQuestion(state: LessonState, context: ScreenContext): Outcome<LessonState> {
  const next = applyQuizAction(state, context, { type: 'answer' });
  const { id } = getQuestions(state)[state.quiz.focused!]!;
  const choice = next.state.quiz.answers[id];
  if (choice === undefined) return next;
  const saveAnswer = save((progress) => progress.saveAnswer(state.id, id, choice));
  return { ...next, effects: [...(next.effects ?? []), saveAnswer] };
}

/**
 * Scrolls the focused question into view. If it doesn't fit, prefers its start, or its end once
 * it's answered, because that's where the result is.
 */
function scrollToQuestion(state: LessonState, context: ScreenContext): Outcome<LessonState> {
  const page = lessonPage(state, context);
  const { start, end } = page.questions[state.quiz.focused ?? 0] ?? { start: 0, end: 0 };
  const top = topLineAt(state.position, page);
  const question = getQuestions(state)[state.quiz.focused ?? -1];
  // If the question is much taller than the screen, keep showing the choices even after it's
  // answered.
  const showsResult =
    question && getAnswer(question, state.quiz) !== undefined && end - start <= page.height + 3;
  const minTop = Math.max(0, showsResult ? end - page.height : Math.min(start, end - page.height));
  const line = start < top && !showsResult ? start - 1 : Math.max(Math.min(top, start - 1), minTop);
  return applyLessonAction(state, context, { type: 'show-line', line });
}
