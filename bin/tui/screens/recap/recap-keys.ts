import { getAnswer, initialQuiz, submitFinalAnswer } from '../../../../presenter/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import type { MoveKeyContext } from '../../input/key-context.ts';
import { listKeys } from '../../input/move-keys.ts';
import { save } from '../../session/effect.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { clampTop, type Movement, moveTop } from '../../text/page.ts';
import { findChoiceLine } from '../lesson/quiz-lines.ts';
import { recapPage } from './recap-page.ts';
import { getOpenQuestion, hasMoreQuestions, type RecapState } from './recap-state.ts';

export interface RecapKeyContext extends MoveKeyContext {
  /** Whether a question is waiting for its answer. */
  readonly isAsking: boolean;
}

export const recapKeys: readonly KeyBinding<RecapState, RecapKeyContext>[] = [
  {
    keys: ['enter'],
    description: msg('Submit the selected answer, or go on to the next question'),
    footer: ({ isAsking }) => ({
      rank: 1,
      label: isAsking ? msg('quiz::answer') : msg('key::next'),
    }),
    press: pressEnter,
  },
  {
    keys: ['1', '2', '3', '4', '5', '6'],
    description: msg('Answer by number'),
    disabledReason: ({ isAsking }) => !isAsking && msg('There is no question to answer right now.'),
    press: (state, context, digit) => {
      const count = getOpenQuestion(state)!.choices.length;
      if (Number(digit) > count)
        return { state, message: t('Choose a number from 1 to {count}.', { count }) };
      return submit(state, context, Number(digit) - 1);
    },
  },
  ...listKeys(move),
  {
    keys: [']', 'c'],
    description: msg('Continue where you left off'),
    footer: { rank: 1, label: msg('key::continue') },
    press: (state) => ({ state, navigation: { to: 'saved-place' } }),
  },
  backKey,
  ...appKeys,
];

function pressEnter(state: RecapState, context: ScreenContext): Outcome<RecapState> {
  if (getOpenQuestion(state)) return submit(state, context, state.quiz.choice);
  if (!hasMoreQuestions(state)) return { state, navigation: { to: 'saved-place' } };
  // While the lessons load, a second press must not skip the first question.
  const index = state.questions ? state.index + 1 : 0;
  return { state: { ...state, index, quiz: initialQuiz, top: 0 } };
}

/** Saves the answer and scrolls to the correct one. */
function submit(state: RecapState, context: ScreenContext, choice: number): Outcome<RecapState> {
  const question = getOpenQuestion(state)!;
  const quiz = submitFinalAnswer({ ...state.quiz, choice }, question);
  const page = recapPage({ ...state, quiz }, context);
  const top = clampTop(findChoiceLine(page.lines, getAnswer(question, quiz)!), page);
  return {
    state: { ...state, quiz, top },
    effects: [save((progress) => progress.saveReview(question, choice))],
  };
}

/** Moves between the choices of an open question, and scrolls otherwise. */
function move(state: RecapState, context: ScreenContext, to: Movement): Outcome<RecapState> {
  const page = recapPage(state, context);
  const question = getOpenQuestion(state);
  if (!question) return { state: { ...state, top: moveTop(to, state.top, page) } };
  const by = to === 'bottom' || to.endsWith('down') ? 1 : -1;
  const choice = Math.max(0, Math.min(question.choices.length - 1, state.quiz.choice + by));
  // Keep the selected choice away from the bottom, so that all of it shows.
  const top = clampTop(findChoiceLine(page.lines, choice) - Math.floor(page.height * 0.7), page);
  return { state: { ...state, quiz: { ...state.quiz, choice }, top } };
}
