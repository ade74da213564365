import { getAnswer, submitFinalAnswer } from '../../../../presenter/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import type { MoveKeyContext } from '../../input/key-context.ts';
import { listKeys } from '../../input/move-keys.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { clampTop, type Movement, moveTop, type Page, scrollEdges } from '../../text/page.ts';
import { findChoiceLine } from '../lesson/quiz-lines.ts';
import { getOpenQuestion, type ReviewState } from './review-state.ts';

export interface ReviewKeyContext extends MoveKeyContext {
  /** Whether a question is waiting for its answer. */
  readonly isAsking: boolean;
}

export function getReviewKeyContext(state: ReviewState, page: Page): ReviewKeyContext {
  const question = getOpenQuestion(state);
  if (!question) return { isAsking: false, ...scrollEdges(page, state.top) };
  const { choice } = state.quiz;
  return {
    isAsking: true,
    atTop: choice === 0 && state.top === 0,
    atEnd: choice === question.choices.length - 1,
  };
}

/** Returns the keys that answer by number, and those that move. */
export function reviewKeys<State extends ReviewState>(
  getPage: (state: State, context: ScreenContext) => Page,
  submit: (state: State, context: ScreenContext, choice: number) => Outcome<State>,
  goToNextQuestion: (state: State, context: ScreenContext) => Outcome<State>,
): KeyBinding<State, ReviewKeyContext>[] {
  return [
    {
      keys: ['1', '2', '3', '4', '5', '6'],
      description: msg('Answer by number'),
      disabledReason: ({ isAsking }) =>
        !isAsking && msg('There is no question to answer right now.'),
      press: (state, context, digit) => {
        const count = getOpenQuestion(state)!.choices.length;
        if (Number(digit) > count)
          return { state, message: t('Choose a number from 1 to {count}.', { count }) };
        return submit(state, context, Number(digit) - 1);
      },
    },
    { keys: ['tab'], description: msg('Go to the next question'), press: goToNextQuestion },
    ...listKeys<State>((state, context, to) => ({
      state: move(state, getPage(state, context), to),
    })),
  ];
}

/** Answers the open question, and scrolls to the correct choice. */
export function answerQuestion<State extends ReviewState>(
  state: State,
  choice: number,
  getPage: (state: State) => Page,
): State {
  const question = getOpenQuestion(state)!;
  const quiz = submitFinalAnswer({ ...state.quiz, choice }, question);
  const page = getPage({ ...state, quiz });
  const top = clampTop(findChoiceLine(page.lines, getAnswer(question, quiz)!), page);
  return { ...state, quiz, top };
}

/** Moves between the choices of an open question, and scrolls otherwise. */
function move<State extends ReviewState>(state: State, page: Page, to: Movement): State {
  const question = getOpenQuestion(state);
  if (!question) return { ...state, top: moveTop(to, state.top, page) };
  const by = to === 'bottom' || to.endsWith('down') ? 1 : -1;
  const choice = Math.max(0, Math.min(question.choices.length - 1, state.quiz.choice + by));
  // Above the first choice, there may be more of the question than fits on the screen.
  if (by < 0 && state.quiz.choice === 0) return { ...state, top: moveTop(to, state.top, page) };
  // Keep the selected choice away from the bottom, so that all of it shows.
  const top = clampTop(findChoiceLine(page.lines, choice) - Math.floor(page.height * 0.7), page);
  return { ...state, quiz: { ...state.quiz, choice }, top };
}
