import { msg } from '../../../../text/messages.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import { save } from '../../session/effect.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { goToNextStep } from '../checkpoint/checkpoint-navigation.ts';
import { answerQuestion, type ReviewKeyContext, reviewKeys } from '../review/review-keys.ts';
import { atQuestion, getOpenQuestion } from '../review/review-state.ts';
import { recapPage } from './recap-page.ts';
import { hasMoreQuestions, type RecapState } from './recap-state.ts';

export const recapKeys: readonly KeyBinding<RecapState, ReviewKeyContext>[] = [
  {
    keys: ['enter'],
    description: msg('Submit the selected answer, or go on to the next question'),
    footer: ({ isAsking }) => ({
      rank: 1,
      label: isAsking ? msg('quiz::answer') : msg('key::next'),
    }),
    press: pressEnter,
  },
  ...reviewKeys(recapPage, submit, goToNextQuestion),
  {
    keys: [']', 'c'],
    description: msg('Continue with the course'),
    footer: { rank: 1, label: msg('key::continue') },
    press: leave,
  },
  backKey,
  ...appKeys,
];

function pressEnter(state: RecapState, context: ScreenContext): Outcome<RecapState> {
  if (getOpenQuestion(state)) return submit(state, context, state.quiz.choice);
  return goToNextQuestion(state, context);
}

function goToNextQuestion(state: RecapState, context: ScreenContext): Outcome<RecapState> {
  if (!hasMoreQuestions(state)) return leave(state, context);
  return { state: { ...state, ...atQuestion(state.index + 1) } };
}

/** Opens the step that the recap named after a break, and else what the launch would have opened. */
function leave(state: RecapState, context: ScreenContext): Outcome<RecapState> {
  if (state.isAfterBreak) return goToNextStep(state, context);
  return { state, navigation: { to: 'saved-place' } };
}

function submit(state: RecapState, context: ScreenContext, choice: number): Outcome<RecapState> {
  const question = getOpenQuestion(state)!;
  return {
    state: answerQuestion(state, choice, (next) => recapPage(next, context)),
    effects: [save((progress) => progress.saveReview(question, choice))],
  };
}
